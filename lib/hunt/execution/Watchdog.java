package hunt.execution;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kit.Case;
import kit.Inconclusive;
import kit.Patience;
import kit.WaitObserver;
import kit.simulated.Simulator;
import kit.simulated.SkippedTime;
import kit.verdict.Ending;

/**
 * Watches the phases of a round: its start, each step, and its end. It reports what a slow phase waits for, ends waits
 * once a node has exited, and interrupts a phase that overruns its deadline.
 */
public final class Watchdog extends WaitObserver {
    private static final Duration REPORT_AFTER = Duration.ofSeconds(20);
    /** Above the limits of the waits in a phase, whose messages say more. */
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    private static final int CHECK_MS = Simulator.isInside() ? 2000 : 200;

    private final Case c;
    private final Runnable requireAlive;
    private final Thread watched = Thread.currentThread();
    private String phase = "";
    private String condition = "";
    private Duration planned = Duration.ZERO;
    private Duration longestCheck = Duration.ZERO;
    private Patience deadline = Patience.of(DEADLINE);
    private long beganMs;
    private long polledMs;
    private int reports;
    private Optional<String> overrun = Optional.empty();

    public Watchdog(Case c, Runnable requireAlive) {
        this.c = c;
        this.requireAlive = requireAlive;
    }

    /** Runs work that begins with this phase. An overrun ends it as {@link Inconclusive}. */
    public void watch(String firstPhase, Case.Work work) throws Exception {
        enter(firstPhase, Duration.ZERO);
        try (var timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().factory())) {
            var _ = timer.scheduleWithFixedDelay(this::check, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
            observe(work);
        } catch (Exception e) {
            if (!hasOverrun()) throw e;
        }
        if (!hasOverrun()) return;
        var _ = Thread.interrupted();
        throw new Inconclusive(overrun.orElseThrow());
    }

    /** The planned time is added to the phase's deadline. */
    synchronized void enter(String name, Duration plannedTime) {
        phase = name;
        planned = plannedTime;
        longestCheck = Duration.ZERO;
        deadline = Patience.of(scaled(DEADLINE).plus(planned));
        beganMs = nowMs();
        condition = "";
        reports = 0;
    }

    private static long nowMs() {
        return Duration.ofNanos(SkippedTime.nanoTime()).toMillis();
    }

    private Duration scaled(Duration time) {
        return Duration.ofMillis((long) (time.toMillis() * c.options().timeScale()));
    }

    @Override
    protected void polled(String awaited) {
        synchronized (this) {
            condition = awaited;
            polledMs = nowMs();
        }
        requireAlive.run();
    }

    /** Only the longest check of a phase extends its deadline, so a loop of checks still overruns. */
    @Override
    protected synchronized void allows(Duration limit) {
        if (limit.compareTo(longestCheck) <= 0) return;
        longestCheck = limit;
        deadline = Patience.of(scaled(DEADLINE).plus(planned).plus(limit).minusMillis(nowMs() - beganMs));
    }

    @Override
    protected synchronized void progressed() {
        deadline = Patience.of(scaled(DEADLINE).plus(planned).plus(longestCheck));
    }

    private synchronized void check() {
        if (hasOverrun()) return;
        if (deadline.isOver()) {
            overrun = Optional.of("broken off: " + state() + ", in " + caller());
            c.trail().note(overrun.get() + Ending.stack(watched));
            watched.interrupt();
        } else if (nowMs() - beganMs >= nextReport().plus(planned).toMillis()) {
            reports++;
            c.announce(state());
            if (reports == 1) c.trail().note("the stack of " + phase + ":" + Ending.stack(watched));
        }
    }

    /** Virtual time passes in an instant, so its reports come ever more rarely. */
    private Duration nextReport() {
        return REPORT_AFTER.multipliedBy(Simulator.isInside() ? 1L << (2 * reports) : reports + 1L);
    }

    private String state() {
        boolean polling = !condition.isEmpty() && nowMs() - polledMs < REPORT_AFTER.toMillis() / 2;
        return phase + " has taken " + (nowMs() - beganMs) / 1000 + (Simulator.isInside() ? " virtual s" : " s")
                + (polling
                        ? ", and waits until " + condition.lines().findFirst().orElseThrow()
                        : "");
    }

    /** The innermost frame outside the JDK, the kit's helpers and the runner of clients. */
    private String caller() {
        return Stream.of(watched.getStackTrace())
                .filter(frame ->
                        frame.getModuleName() == null && !frame.getClassName().matches("(kit|workload)\\..*"))
                .findFirst()
                .map(frame -> frame.getMethodName() + " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("an unknown place");
    }

    public synchronized boolean hasOverrun() {
        return overrun.isPresent();
    }

    /** The state of the current phase, if it was reported as slow. */
    public synchronized Optional<String> slowPhase() {
        return reports > 0 ? Optional.of(state()) : Optional.empty();
    }
}
