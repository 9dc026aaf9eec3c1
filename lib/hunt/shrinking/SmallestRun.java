package hunt.shrinking;

import hunt.coverage.Coverage;
import java.util.function.Predicate;

/** The smallest failing run so far. It is saved before its predecessor is deleted, so Ctrl-C always leaves one. */
final class SmallestRun {
    private final SeededTrials trials;
    private final FailedRun first;
    private FailedRun current;

    SmallestRun(SeededTrials trials) {
        this.trials = trials;
        first = trials.host().first();
        current = first;
    }

    FailedRun get() {
        return current;
    }

    /** Takes the failure of a search, unless it has more steps or the test rejects it. */
    boolean takes(SeededTrials.Outcome outcome, Predicate<FailedRun> isBetter) {
        if (outcome.failed().isEmpty()) return false;
        FailedRun next = outcome.failed().get();
        boolean hasGrown = next.faults() >= current.faults()
                && next.script().body().size() > current.script().body().size();
        boolean isTaken = false;
        try {
            isTaken = !hasGrown && isBetter.test(next);
        } finally {
            if (!isTaken) trials.discard(next);
        }
        if (!isTaken) return false;
        trials.host().save(next.run(), Reproduction.of(next.occurrence()));
        if (!current.equals(first)) trials.discard(current); // the case's failed check names the first run's files
        current = next;
        trials.host().progress(next.run().name() + " fails with " + Coverage.counted(next.faults(), "fault"));
        return true;
    }

    boolean takes(SeededTrials.Outcome outcome) {
        return takes(outcome, _ -> true);
    }
}
