package hunt.lifecycle;

import hunt.coverage.Coverage;
import hunt.finding.Recurrence;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kit.Case;
import kit.UsageError;
import kit.simulated.SkippedTime;

/**
 * Steps that run in place of drawn ones.
 *
 * @param attempts those that must pass
 * @param needsPasses whether an attempt that a bug of the ledger has ended is made up for
 * @param recurrence present if the steps are those of a finding
 */
public record GivenSteps(Script script, int attempts, boolean needsPasses, Optional<Recurrence> recurrence) {
    public GivenSteps {
        if (attempts < 1) throw new UsageError("a replay needs at least one attempt, and not " + attempts);
    }

    /** Gives the case its verdict: unless an attempt fails, that of {@link Recurrence}. */
    public void run(HuntState hunt, Backend backend, Coverage coverage) {
        Case c = hunt.c;
        long startMs = spentMs(c);
        // a missed deadline of the case would be held against the server
        BooleanSupplier isOver =
                () -> spentMs(c) + 2 * (spentMs(c) - startMs) / Math.max(1, coverage.attemptsBegun.get())
                        > c.options().limit(c.header()).toMillis();
        var made = new Attempts(this, Optional.empty(), coverage, isOver);
        backend.repeat(script, made);
        if (made.hasFailed() || StateScript.opensSavedState(script)) return;
        if (made.ranOutOfTime())
            c.untested("only " + coverage.attemptsBegun
                    + " attempts fit into the time limit: lower --runs, or raise --timeout");
        else if (made.gap().isPresent()) c.untested(made.gap().get());
        else recurrence.ifPresent(it -> report(it.afterPasses(made.passes(), "--runs"), made, c));
    }

    private static void report(Recurrence.Decision decision, Attempts made, Case c) {
        if (decision.outcome() == Recurrence.Outcome.GONE && made.passedWithKnownFinding())
            c.announce("the attempts failed only as the ledger lists, and that may be this finding");
        else decision.reportTo(c);
    }

    private static long spentMs(Case c) {
        return c.elapsedMs() - SkippedTime.total().toMillis();
    }
}
