package hunt.shrinking;

import hunt.finding.Signature;
import hunt.runs.Run;
import hunt.runs.Runs;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Experiments on one failing run during the search. Any other finding that they meet is ignored. */
public record Examination(FailedRun first, Runs runs, LongSupplier clock, long endMs) implements SeededTrials.Host {
    private static final int SEEDS_FOR_A_COPY = 4;

    /** A run with the same steps and symptom under another seed. Its files are kept. */
    public Optional<FailedRun> copy() {
        SeededTrials trials = trials();
        return trials.search(trials.seeded(List.of(first.script()), SEEDS_FOR_A_COPY))
                .failed();
    }

    /** The lost changes that have certainly caused the failure. There are none if the time does not suffice. */
    public MissingSyncs.Causes missingSyncs() {
        SeededTrials trials = trials();
        return trials.repeat(first, first.observed(first.edits()))
                .map(again -> again.log().observed().lostChanges())
                .map(lost -> new MissingSyncs(first, trials, lost).certainCauses())
                .orElse(MissingSyncs.Causes.NONE);
    }

    private SeededTrials trials() {
        Signature sought = Signature.of(first.occurrence().finding());
        var trials = new SeededTrials(runs, sought, this, first.run().order().seed());
        trials.endAt(endMs, endMs);
        return trials;
    }

    @Override
    public long elapsedMs() {
        return clock.getAsLong();
    }

    @Override
    public boolean isNews(Run run) {
        return false;
    }

    @Override
    public void add(Run run) {}

    @Override
    public void progress(String text) {}

    @Override
    public void save(Run run, Reproduction reproduction) {}
}
