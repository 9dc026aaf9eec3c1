package cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kit.ClientThreads;
import kit.Patience;
import kit.SetupError;
import kit.WaitObserver;
import kit.pause.DeadlineClock;
import kit.verdict.KitFailure;

/** Waiting that has a condition and a deadline, says what it last saw, and ends at once when a node died. */
public final class Wait {
    private static final Duration POLL = Duration.ofMillis(20);
    /** A wait that a busy machine has stretched by this factor says how long it really was. */
    private static final double STRETCHED = 1.5;

    private Wait() {}

    /** What a probe saw: done or not, and words for the message should the time run out. */
    public record Seen<T>(Optional<T> value, String words) {
        public static <T> Seen<T> done(T value) { return new Seen<>(Optional.of(value), "done"); }

        public static <T> Seen<T> notYet(String words) { return new Seen<>(Optional.empty(), words); }

        public static Seen<Boolean> when(boolean done, String orElse) { return done ? done(true) : notYet(orElse); }
    }

    /**
     * Asks {@code probe} until it is done. An exception of the probe counts as "not yet".
     *
     * @param what what is waited for, as in "node n1 answers /health"
     * @param alive called before each probe; throws {@link SetupError} when waiting has become pointless
     */
    public static <T> T until(String what, Duration limit, Runnable alive, Callable<Seen<T>> probe) { return until(what, limit, POLL, alive, probe); }

    /** As {@link #until(String, Duration, Runnable, Callable)}, for a probe that costs the servers more: asked after each such period. */
    public static <T> T until(String what, Duration limit, Duration period, Runnable alive, Callable<Seen<T>> probe) {
        return until(what, limit, period, new Server() {
            @Override public void requireAlive() { alive.run(); }

            @Override public SetupError late(String message) { return new SetupError(message); }
        }, probe);
    }

    /** Who is waited for, and to blame when the time is over. */
    public interface Server {
        SetupError late(String message);

        /** Throws when waiting has become pointless. */
        default void requireAlive() {}

        /** The starts whose end is waited for. One that has failed is a stall, and may end the wait early. */
        default List<NodeStart> pendingStarts() { return List.of(); }
    }

    /** As {@link #until(String, Duration, Runnable, Callable)}; a server that is late does not keep a promise. */
    public static <T> T until(String what, Duration limit, Server server, Callable<Seen<T>> probe) { return until(what, limit, POLL, server, probe); }

    /** As {@link #until(String, Duration, Server, Callable)}, asked after each such period. */
    public static <T> T until(String what, Duration limit, Duration period, Server server, Callable<Seen<T>> probe) {
        var clock = new DeadlineClock();
        long fromNanos = clock.getAsLong();
        var patience = Patience.of(limit);
        var starts = new StartWatch(server, limit, clock);
        String last = "nothing";
        while (!patience.isOver()) {
            server.requireAlive();
            WaitObserver.poll(what + "; last seen: " + last);
            try {
                Seen<T> seen = probe.call();
                if (seen.value().isPresent()) return seen.value().get();
                last = seen.words();
            } catch (Exception e) {
                if (e instanceof UnsupportedOperationException unwritten) throw unwritten; // no wait mends that
                if (e instanceof KitFailure own) throw own;
                ClientThreads.reportMissingLibrary(e);
                last = e.getMessage() == null ? e.toString() : e.getMessage();
            }
            var hopeless = starts.hopeless();
            if (hopeless.isPresent()) throw hopeless.get().blame(server, "gave up waiting until " + what + "; last seen: " + last);
            patience.pause(period);
        }
        server.requireAlive();
        String waited = "waited " + limit.toSeconds() + " s until " + what + "; last seen: " + last;
        long tookSeconds = Duration.ofNanos(clock.getAsLong() - fromNanos).toSeconds();
        if (tookSeconds > limit.toSeconds() * STRETCHED + 1) waited += " (the wait took " + tookSeconds + " s)";
        var failed = starts.atTimeout();
        if (failed.isPresent()) throw failed.get().blame(server, waited);
        SetupError late = server.late(waited);
        throw patience.hadCpuTime() ? late.asStall() : late.asTimeout();
    }
}
