package exchange;

import fault.Injected;
import fault.MissedFaults;
import http.NoAnswer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.ClientThreads;
import kit.SetupError;
import kit.verdict.Blame;

/** One run of the scenario of an {@link ExchangeSearch}. */
public final class ExchangeTrial {
    private static final Duration QUIET = Duration.ofMillis(50);
    /** A service that polls is never quiet. */
    private static final Duration LONGEST_SETTLING = Duration.ofMillis(400);

    private final Case c;
    private final Exchanges exchanges;
    private final String name;
    private final Optional<FaultPoint> point;
    private final Optional<Trap> trap;
    private Optional<Supervisor> supervisor = Optional.empty();
    private Optional<List<Exchange>> recorded = Optional.empty();
    private Runnable atEnd = () -> {};
    private Optional<String> miss = Optional.empty();
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicInteger successes = new AtomicInteger();

    ExchangeTrial(Case c, Exchanges exchanges, String name, Optional<FaultPoint> point) {
        this.c = c;
        this.exchanges = exchanges;
        this.name = name;
        this.point = point;
        trap = point.map(at -> new Trap(
                at.fault(), exchange -> exchange.key().equals(at.key()), at.occurrence(), exchanges.longestDelay()));
    }

    /** Differs from run to run, such as {@code run7}: for keys and tables on a dependency that the runs share. */
    public String name() {
        return name;
    }

    /** Does the work in which the fault lands. Set-up comes before it, and the checks after it. */
    public void during(Case.Work work) throws Exception {
        if (recorded.isPresent()) throw new SetupError("a scenario calls trial.during() once");
        settle(); // a worker that has just started begins its wait before the recording, in every run
        exchanges.startRecording();
        try {
            if (trap.isPresent()) underFault(trap.get(), work);
            else {
                work.run();
                settle();
            }
        } finally {
            recorded = Optional.of(exchanges.recorded());
        }
    }

    private void underFault(Trap armed, Case.Work work) throws Exception {
        try (var restarts = new Supervisor(armed, exchanges.runningCallers())) {
            supervisor = Optional.of(restarts);
            atEnd = restarts::endRun;
            Injected injected = exchanges.arm(armed, point.orElseThrow().key());
            try {
                work.run();
                settle();
            } catch (NoAnswer | IOException e) {
                if (armed.effect().isEmpty()) throw e;
                throw new SetupError("a request of the scenario failed when "
                        + armed.effect().get() + ". That is to be expected: send it by trial.attempt(() -> …). "
                        + e.getMessage());
            } finally {
                undo(injected);
            }
            restarts.awaitCallers();
        } finally {
            supervisor = Optional.empty();
        }
    }

    /** The search decides what a miss means. */
    private void undo(Injected injected) {
        try (var _ = new MissedFaults(c, reason -> miss = Optional.of(reason))) {
            injected.undo();
        }
    }

    /** A service may go on working after it has answered. */
    private void settle() throws InterruptedException {
        while (trap.filter(Trap::holdsAnswer).isPresent()) Thread.sleep(QUIET);
        supervisor.ifPresent(Supervisor::awaitCallers);
        long end = System.nanoTime() + LONGEST_SETTLING.toNanos();
        do Thread.sleep(QUIET);
        while (System.nanoTime() < Math.min(end, exchanges.lastNanos() + QUIET.toNanos()));
    }

    /**
     * Sends a request that the fault may break, and returns whether it was acknowledged. After an exception it returns
     * false: the outcome is unknown. It waits until a service that was killed is back.
     */
    public boolean attempt(Callable<Boolean> request) throws Exception {
        attempts.incrementAndGet();
        try {
            boolean acknowledged = request.call();
            if (acknowledged) successes.incrementAndGet();
            return acknowledged;
        } catch (Exception e) {
            if (effect().isEmpty() || ClientThreads.isBug(e) || Blame.isVerdict(e) || e instanceof InterruptedException)
                throw e;
            c.trail().note("no acknowledgement: " + e);
            return false;
        } finally {
            supervisor.ifPresent(Supervisor::awaitCallers);
        }
    }

    /** To be called when all that the run has started is closed. */
    void end() {
        atEnd.run();
    }

    boolean failedEachAttempt() {
        return attempts.get() > 0 && successes.get() == 0;
    }

    Optional<String> effect() {
        return trap.flatMap(Trap::effect);
    }

    /** The reason, if the fault's exchange did not come. */
    Optional<String> miss() {
        return miss;
    }

    boolean outwaitedDelay() {
        return trap.filter(Trap::wasOutwaited).isPresent();
    }

    /** Empty if the scenario did not come to {@link #during}. */
    Optional<List<Exchange>> recorded() {
        return recorded;
    }
}
