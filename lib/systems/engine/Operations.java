package systems.engine;

import driver.EmbeddedServer.Guarantee;
import driver.NotTaken;
import hunt.Requests;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import search.Dice;
import systems.engine.Connection.Features;
import systems.engine.model.Clause;
import systems.engine.model.ExpectedState;
import systems.engine.model.ExpectedState.Read;
import systems.engine.model.KeyRange;
import systems.engine.model.Write;

/** Draws single requests, sends them, and checks their answers against the expected state. */
record Operations(Mix mix, ExpectedState expected, Set<Guarantee> claims, Features features, Requests requests) {
    private static final int MAX_HOLD_MS = 120;

    /** Returns whether a write was acknowledged. */
    boolean write(Connection connection, Dice dice) throws IOException {
        Optional<Write> begun = expected.begin(mix.changes(dice), mix.syncs(dice));
        if (begun.isEmpty()) return false;
        Write write = begun.get();
        boolean acknowledged = send(write.operation(), true, connection, it -> {
            it.write(write.batch(), write.sync());
            expected.acknowledge(write);
        });
        if (!acknowledged) expected.reject(write);
        return acknowledged;
    }

    void read(Connection connection, Dice dice) throws IOException {
        int draw = dice.between(1, 100);
        if (draw <= 4 && features.has("snapshot")) send("snapshot", false, connection, it -> snapshot(it, dice));
        else if (draw <= 25 && features.has("scan")) send("scan", false, connection, it -> scan(it, dice));
        else send("get", false, connection, it -> get(it, dice));
    }

    void maintain(Connection connection, Dice dice) throws IOException {
        String task = dice.oneOf(mix.tasks);
        send(task, false, connection, it -> it.maintain(task));
    }

    private void get(Connection connection, Dice dice) throws IOException, NotTaken {
        int key = mix.keyToRead(dice);
        long called = expected.tick();
        Map<Integer, String> value = Collections.singletonMap(key, connection.get(KeyRange.name(key)));
        expected.checkKeys(new Read(KeyRange.only(key), value, called, expected.tick()), "a get", Clause.READS);
    }

    private void scan(Connection connection, Dice dice) throws IOException, NotTaken {
        KeyRange range = mix.rangeToRead(dice);
        long called = expected.tick();
        var read = new Read(range, connection.scan(range), called, expected.tick());
        if (claims.contains(Guarantee.CONSISTENT_SCANS)) expected.checkPointInTime(read, "a scan", Clause.SCANS);
        else expected.checkKeys(read, "a scan", Clause.READS);
    }

    private void snapshot(Connection connection, Dice dice) throws IOException, NotTaken {
        KeyRange range = mix.rangeToRead(dice);
        long called = expected.tick();
        Connection.Scans scans = connection.snapshot(range, dice.between(0, dice.between(0, MAX_HOLD_MS)));
        expected.checkSnapshot(new Read(range, scans.first(), called, expected.tick()), scans.second());
    }

    /** Returns false if the library rejected the request. */
    private boolean send(String name, boolean writes, Connection connection, EngineProcess.Request request)
            throws IOException {
        long callNanos = System.nanoTime();
        boolean succeeded = false;
        try {
            request.send(connection);
            succeeded = true;
            return true;
        } catch (NotTaken e) {
            return false;
        } finally {
            requests.record(name, writes, callNanos, succeeded);
        }
    }
}
