package systems.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import kit.Case;
import search.Dice;
import systems.engine.model.Clause;
import systems.engine.model.ExpectedState;
import systems.engine.model.ExpectedState.Read;
import systems.engine.model.KeyRange;
import systems.engine.model.Violation;
import workload.Caller;
import workload.Connector;
import workload.Generator;
import workload.LoadControl;

/** Keeps a store open for one round. After each crash or close it checks all keys, before any write. */
final class Openings implements Connector<Connection> {
    /** It sorts after the keys of the workload. */
    static final String MARKER = "marker";

    private static final int POLL_MS = 4;

    private final Case c;
    private final EngineProcess process;
    private final ExpectedState expected;
    private final LoadControl control;
    private final Mix mix;
    private volatile Optional<Opening> current = Optional.empty();
    private volatile Violation violation;
    private long openedMs;
    private long reopenAfterMs;
    private boolean crashedSinceBaseline;

    Openings(Case c, EngineProcess process, ExpectedState expected, LoadControl control, Mix mix) {
        this.c = c;
        this.process = process;
        this.expected = expected;
        this.control = control;
        this.mix = mix;
    }

    @Override
    public Connection connect(int node) {
        return current.orElseThrow().takeConnection();
    }

    /** A connection has its own limit, since a request that hangs is a finding. */
    @Override
    public Duration timeout() {
        return NO_LIMIT;
    }

    /** Operations return a rejection or a lost connection as their outcome. */
    @Override
    public boolean isFatal(Throwable error) {
        return true;
    }

    /** Returns a generator that skips its turns while the store is not open and checked. */
    Generator<Connection> whileOpen(BiConsumer<Caller<Connection>, Opening> turn) {
        return caller -> {
            Optional<Opening> entered = current.filter(opening -> opening.enter(caller));
            if (entered.isEmpty()) {
                caller.hold(POLL_MS);
                return;
            }
            try {
                turn.accept(caller, entered.get());
            } catch (RuntimeException | Error e) {
                if (e instanceof Violation wrong && violation == null) violation = wrong;
                entered.get().fail();
                throw e;
            } finally {
                entered.get().leave();
            }
        };
    }

    /** Throws if a client has seen wrong data, which outranks any other failure. */
    void requireNoViolation() {
        if (violation != null) throw violation;
    }

    /** One turn of the client that opens and closes the store. */
    void supervise(Caller<Connection> caller) throws InterruptedException {
        try {
            if (current.isEmpty()) beginOpening(caller.dice());
            else if (isOver(current.get()) && current.get().end()) closeStore();
            else caller.hold(POLL_MS);
        } catch (IOException e) {
            disconnect();
            recordCrash(e);
        } catch (Violation e) {
            violation = e;
            throw e;
        }
    }

    private void beginOpening(Dice dice) throws IOException {
        long beganMs = c.elapsedMs();
        Read contents = openAndCheck();
        var opening = new Opening();
        try {
            for (int i = 0; i < mix.clients(); i++) opening.add(process.connect());
            takeBaseline(contents);
        } catch (IOException | RuntimeException e) {
            opening.close();
            throw e;
        }
        openedMs = c.elapsedMs();
        reopenAfterMs = mix.uptimeMs(dice, Math.toIntExact(openedMs - beganMs));
        current = Optional.of(opening);
    }

    private boolean isOver(Opening opening) {
        return opening.hasEnded() || c.elapsedMs() - openedMs > reopenAfterMs;
    }

    private void closeStore() throws IOException {
        disconnect();
        process.closeStore();
    }

    /** Closes the connections of the clients. */
    void disconnect() {
        current.ifPresent(Opening::close);
        current = Optional.empty();
    }

    /** Checks all keys once the callers have stopped. */
    void checkContents() {
        current.flatMap(Opening::disconnection).ifPresent(this::recordCrash);
        disconnect();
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
            control.count("verify", false, callNanos, true);
            expected.exercise(Clause.INTEGRITY);
        }
        if (opens) {
            String event = crashedSinceBaseline ? "recovery" : "reopen";
            control.count(event, false, startNanos, true);
            expected.exercise(Clause.OPENS);
            c.trail().note(event + " checked");
        }
        return contents;
    }

    private void open(long startNanos) throws IOException {
        try {
            process.openStore();
        } catch (IOException e) {
            control.count("interrupted-open", false, startNanos, true);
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
