package systems.database;

import cluster.Wait;
import cluster.Wait.Seen;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kit.ClientThreads;
import kit.Patience;
import kit.SetupError;
import kit.Unchecked;
import workload.Caller;
import workload.ClientGroup;
import workload.Connector;
import workload.Generator;
import workload.LoadControl;
import workload.Op;
import workload.WorkloadRunner;

/** Clients that work at the same time, each with a session of its own, and with another one when that is lost. */
public final class Crowd implements AutoCloseable {
    /** What a client does again and again. */
    @FunctionalInterface
    public interface Turn {
        /** @param number of the turn, from 0 */
        void take(Session session, int number, SplittableRandom random);
    }

    private static final int POLL_MS = 20;

    private final DatabaseCluster database;
    private final int turns;
    private final Turn turn;
    private final WorkloadRunner runner;
    private final CountDownLatch unfinished;
    private final Wait.Server working = new Wait.Server() {
        /** A client whose work failed has more to tell than the server. */
        @Override
        public void requireAlive() {
            runner.requireWorking();
        }

        @Override
        public SetupError late(String message) {
            return database.processes().late(message);
        }
    };

    /** A turn has no time limit, and its exceptions are those of the case. */
    private final class Sessions implements Connector<Session> {
        @Override
        public Session connect(int node) throws SQLException {
            return database.connect();
        }

        @Override
        public Duration timeout() {
            return NO_LIMIT;
        }

        @Override
        public boolean isOpen(Session session) {
            return session.isOpen();
        }

        @Override
        public boolean isFatal(Throwable error) {
            return !(error instanceof SQLException);
        }
    }

    private record TakeTurn(Turn turn, int number, SplittableRandom random) implements Op.Write<Session, Void> {
        @Override
        public Void send(Session session) {
            try {
                turn.take(session, number, random);
                return null;
            } catch (RuntimeException | Error e) {
                // the case may never await its clients
                if (ClientThreads.isFatal(e) && !Thread.currentThread().isInterrupted()) ClientThreads.report(e);
                throw e;
            }
        }
    }

    private final class Client implements Generator<Session> {
        private final SplittableRandom random;
        private int taken;
        /** Null while the server takes connections. */
        private Patience outage;

        Client(SplittableRandom random) {
            this.random = random;
        }

        @Override
        public void next(Caller<Session> caller) {
            if (taken >= turns) {
                caller.disconnect();
                unfinished.countDown();
                caller.hold(Integer.MAX_VALUE);
            } else if (caller.send(new TakeTurn(turn, taken, random)).ok()) {
                taken++;
                outage = null;
            } else {
                database.processes().requireAlive();
                if (outage == null) outage = Patience.of(database.bounds().ready());
                if (outage.isOver()) database.session().close(); // throws the reason
            }
        }
    }

    /** Starts clients that take so many turns each. */
    Crowd(DatabaseCluster database, int clientCount, int turns, SplittableRandom random, Turn turn) {
        this.database = database;
        this.turns = turns;
        this.turn = turn;
        unfinished = new CountDownLatch(clientCount);
        List<Client> clients = Stream.generate(() -> new Client(random.split()))
                .limit(clientCount)
                .toList();
        Generator<Session> generator =
                caller -> clients.get(caller.number() - 1).next(caller);
        runner = new WorkloadRunner(database.c, LoadControl.STEADY, random.nextLong()).withoutHistory();
        runner.start(ClientGroup.writers("client", new Sessions(), List.of(1), generator)
                .count(clientCount)
                .restingMs(0));
    }

    /** Waits for what the clients bring about. */
    public void until(String what, Duration limit, BooleanSupplier condition) {
        Wait.until(what, limit, working, () -> condition.getAsBoolean() ? Seen.done(true) : Seen.notYet("not yet"));
    }

    /** Returns when all have taken their turns. */
    public void await() {
        boolean finished = false;
        while (!finished && !runner.isStopped())
            finished = Unchecked.get(() -> unfinished.await(POLL_MS, TimeUnit.MILLISECONDS));
        stop();
    }

    /** Each ends the turn that it is at. */
    public void stop() {
        runner.stop();
    }

    @Override
    public void close() {
        runner.close();
    }
}
