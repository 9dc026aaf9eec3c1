package hunt.shrinking;

import hunt.clusters.Occurrence;
import hunt.finding.Edits;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.runs.RunLog;
import hunt.steps.Script;
import java.util.List;
import java.util.function.Predicate;

/** A simulated run, with its occurrence of the finding that is being shrunk. */
public record FailedRun(Run run, Occurrence occurrence) {
    Script script() {
        return occurrence.script();
    }

    Edits edits() {
        return run.order().edits();
    }

    Order edited(Edits others) {
        return run.order().with(others);
    }

    /** The threads are looked at just before the finding, since the hunt then makes the nodes print their stacks. */
    Order observed(Edits others) {
        return edited(others.observingUntil(occurrence.story().endMs() - 1));
    }

    /** The warm-up comes before the checkpoint, and a script lists repeated steps only once. */
    public boolean isEditable() {
        return run.order().kind() != Order.Kind.WARM_UP && script().repetition().rounds() == 1;
    }

    long faults() {
        return Excerpts.faultsOf(script());
    }

    List<String> preemptedFunctions(Predicate<Edits.Period> when) {
        return run.log().holds().stream()
                .filter(hold -> hold.isAtFunction() && when.test(hold.period()))
                .map(RunLog.Hold::place)
                .distinct()
                .toList();
    }

    /** The number of the script's steps that had begun by this time. Earlier clusters of the run had steps, too. */
    int stepsBefore(long atMs) {
        long later = run.log().steps().stream().filter(it -> it.atMs() > atMs).count();
        return (int) Math.max(0, script().body().size() - later);
    }
}
