package systems.engine;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kit.Unchecked;
import search.Dice;
import systems.engine.model.Violation;

/** The concurrent callers of an open store. All stop once one of them fails, or loses its connection. */
final class Callers implements AutoCloseable {
    private static final int REST_MS = 1;
    private static final int POLL_MS = 10;

    private final List<Connection> connections = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();
    private final CountDownLatch stop = new CountDownLatch(1);
    private volatile IOException disconnected;

    @FunctionalInterface
    private interface Turn {
        void take(Connection connection, Dice dice) throws IOException;
    }

    /** Connects the writers, the readers and one caller for maintenance. None sends anything yet. */
    void connect(EngineProcess process, Operations operations, Dice dice, BooleanSupplier idle) throws IOException {
        Mix mix = operations.mix();
        for (int i = 0; i < mix.writers; i++)
            add(process, dice, (connection, own) -> {
                if (idle.getAsBoolean() || !operations.write(connection, own)) stopsWithin(REST_MS);
            });
        for (int i = 0; i < mix.readers; i++)
            add(process, dice, (connection, own) -> {
                if (!stopsWithin(own.between(0, REST_MS))) operations.read(connection, own);
            });
        add(process, dice, (connection, own) -> {
            if (!stopsWithin(mix.maintenance.drawGapMs(own))) operations.maintain(connection, own);
        });
    }

    private void add(EngineProcess process, Dice dice, Turn turn) throws IOException {
        Connection connection = process.connect();
        connections.add(connection);
        var own = new Dice(dice.random().split());
        threads.add(Thread.ofPlatform().daemon().name("engine-caller").unstarted(() -> repeat(turn, connection, own)));
    }

    private void repeat(Turn turn, Connection connection, Dice dice) {
        try {
            while (stop.getCount() > 0) turn.take(connection, dice);
        } catch (IOException e) {
            disconnected = e;
        } catch (RuntimeException e) {
            failures.add(e);
        } finally {
            stop.countDown();
        }
    }

    private boolean stopsWithin(long millis) {
        return Unchecked.get(() -> stop.await(millis, TimeUnit.MILLISECONDS));
    }

    /** Runs them until the condition holds, and waits for their last requests. Wrong data outranks other failures. */
    void runUntil(BooleanSupplier done) throws IOException {
        threads.forEach(Thread::start);
        while (!stopsWithin(POLL_MS)) if (done.getAsBoolean()) stop.countDown();
        threads.forEach(thread -> Unchecked.run(thread::join));
        if (!failures.isEmpty())
            throw failures.stream()
                    .filter(Violation.class::isInstance)
                    .findFirst()
                    .orElse(failures.getFirst());
        if (disconnected != null) throw disconnected;
    }

    @Override
    public void close() {
        stop.countDown();
        connections.forEach(Connection::close);
    }
}
