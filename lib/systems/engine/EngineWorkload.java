package systems.engine;

import driver.EmbeddedServer.Guarantee;
import hunt.Requests;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import kit.Case;
import search.Choices;
import search.Dice;
import systems.engine.model.Clause;
import systems.engine.model.ExpectedState;
import systems.engine.model.ExpectedState.Read;
import systems.engine.model.KeyRange;

/** Keeps one store under load. After each crash or close it opens the store and checks all keys, before any write. */
final class EngineWorkload {
    /** It sorts after the keys of the workload. */
    static final String MARKER = "marker";

    final ExpectedState expected;
    private final Case c;
    private final EngineProcess process;
    private final Set<Guarantee> claims;
    private final Requests requests;
    private boolean crashedSinceBaseline;

    EngineWorkload(Case c, EngineProcess process, Set<Guarantee> claims, Requests requests) {
        this.c = c;
        this.process = process;
        this.claims = claims;
        this.requests = requests;
        expected = new ExpectedState(process.place.choose("keys", 500, 60, 4000), claims);
    }

    Operations draw(Choices choices, Dice dice) {
        var mix = new Mix(choices, dice, expected.allKeys().to(), claims, process.features());
        return new Operations(mix, expected, claims, process.features(), requests);
    }

    /** Goes on across crashes until it is told to stop. Throws at the first wrong answer or error. */
    void run(Operations operations, Dice dice, BooleanSupplier idle, BooleanSupplier stopped) {
        while (!stopped.getAsBoolean()) {
            try (var callers = new Callers()) {
                Read contents = openAndCheck();
                callers.connect(process, operations, dice, idle);
                takeBaseline(contents);
                long startMs = c.elapsedMs();
                long reopenAfterMs = operations.mix().reopens.drawGapMs(dice);
                callers.runUntil(() -> stopped.getAsBoolean() || c.elapsedMs() - startMs > reopenAfterMs);
                if (!stopped.getAsBoolean()) process.closeStore();
            } catch (IOException e) {
                recordCrash(e);
            }
        }
    }

    /** Checks all keys once the callers have stopped. */
    void checkContents() {
        while (true) {
            try {
                takeBaseline(openAndCheck());
                return;
            } catch (IOException e) {
                recordCrash(e);
            }
        }
    }

    private void recordCrash(IOException cause) {
        crashedSinceBaseline = true;
        process.awaitExit(cause);
    }

    private Read openAndCheck() throws IOException {
        process.awaitConnection();
        long startNanos = System.nanoTime();
        boolean opens = !process.isOpen();
        if (opens) open(startNanos);
        Read contents = readAll();
        if (crashedSinceBaseline) expected.checkRecovery(contents);
        else if (opens) expected.checkKeys(contents, "the reopened store", Clause.REOPEN);
        else expected.checkKeys(contents, "a full read", Clause.READS);
        if (process.features().has("verify")) {
            long callNanos = System.nanoTime();
            process.require("verify", Connection::verify);
            requests.record("verify", false, callNanos, true);
        }
        if (opens) {
            String event = crashedSinceBaseline ? "recovery" : "reopen";
            requests.record(event, false, startNanos, true);
            c.trail().note(event + " checked");
        }
        return contents;
    }

    private void open(long startNanos) throws IOException {
        try {
            process.openStore();
        } catch (IOException e) {
            requests.record("interrupted-open", false, startNanos, true);
            throw e;
        }
    }

    private Read readAll() throws IOException {
        KeyRange all = expected.allKeys();
        long called = expected.tick();
        Map<Integer, String> values = new HashMap<>();
        if (process.features().has("scan")) process.require("scan", connection -> values.putAll(connection.scan(all)));
        else for (int key = all.from(); key < all.to(); key++) values.put(key, process.get(KeyRange.name(key)));
        return new Read(all, values, called, expected.tick());
    }

    /** Recovered data need not be durable yet. A crash before these writes is checked against the old baseline. */
    private void takeBaseline(Read contents) throws IOException {
        for (int key : expected.beginRewrite(contents))
            process.writeSynced(KeyRange.name(key), contents.values().get(key));
        process.writeSynced(MARKER, "tick " + expected.tick());
        expected.restartFrom(contents);
        crashedSinceBaseline = false;
    }
}
