package hunt.lifecycle;

import hunt.clusters.Findings;
import hunt.corpus.HuntMemory;
import hunt.coverage.Coverage;
import hunt.coverage.HuntTimes;
import hunt.coverage.Pace;
import hunt.runs.RunReport;
import hunt.shrinking.FoundCases;
import hunt.shrinking.Reproduction;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kit.Case;
import kit.simulated.Simulator;
import probe.FunctionCoverage;

/** What the life cycle of a hunt and its back ends share. */
public final class HuntState {
    public final Case c;
    public final Coverage coverage = new Coverage(new Pace());
    public final HuntTimes times;
    public final HuntMemory memory;
    public final Findings findings;
    public final FoundCases cases;

    /** The functions of the server that have run, if a back end can tell. */
    public Supplier<FunctionCoverage> functions = () -> RunReport.NO_FUNCTIONS;

    /** The search time of a back end that has no rounds, and so no part in {@link #coverage}. */
    public LongSupplier timeOutsideRoundsMs = () -> 0;

    private final boolean keepGoing;
    private volatile boolean isInterrupted;

    /** The id is that of the hunting case. A replay has no corpus, and ends at its first finding. */
    public HuntState(Case c, String huntId, boolean isReplay) {
        this.c = c;
        times = new HuntTimes(c);
        keepGoing = !isReplay && c.options().hunt().keepGoing();
        memory = new HuntMemory(c, isReplay || Simulator.isInside());
        findings = new Findings(c, this::huntedMs, this::saveAtOnce);
        cases = new FoundCases(c, findings, memory, huntId);
    }

    /** So that Ctrl-C leaves it. */
    private void saveAtOnce(Findings.Group group) {
        group.occurrence().ifPresent(first -> cases.save(group, Reproduction.of(first)));
    }

    long huntedMs() {
        return timeOutsideRoundsMs.getAsLong() + coverage.huntedMs();
    }

    /** Whether there is a finding that no ledger excuses. */
    public boolean hasFailed() {
        return !findings.unknown().isEmpty();
    }

    public boolean foundEnough() {
        return !keepGoing && hasFailed();
    }

    public boolean isInterrupted() {
        return isInterrupted;
    }

    /** No further step begins. */
    void interrupt() {
        isInterrupted = true;
    }

    /** Runs a step of the case, unless Ctrl-C has come. */
    public void step(String title, Runnable work) {
        if (!isInterrupted) c.step(title, () -> unlessInterrupted(work));
    }

    /** A back end may end the work by a {@link CancellationException}, after Ctrl-C. */
    public void unlessInterrupted(Runnable work) {
        try {
            if (!isInterrupted) work.run();
        } catch (CancellationException _) {
            interrupt();
        }
    }

    /** Shows the text each second while the work runs. */
    public void showing(Supplier<Optional<String>> progress, Runnable work) {
        try (var ticker = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().factory())) {
            var _ = ticker.scheduleAtFixedRate(() -> progress.get().ifPresent(c::progress), 1, 1, TimeUnit.SECONDS);
            work.run();
        }
    }
}
