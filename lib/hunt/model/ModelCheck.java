package hunt.model;

import history.linear.GuardedModel;
import history.linear.Invocation;
import history.linear.Judgement;
import history.linear.Model;
import hunt.Round;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import kit.Case;
import workload.Event;
import workload.Op;

/** Checks the events of a workload for linearizability. */
public final class ModelCheck {
    /** Longer than the limit for a model program, whose own message says more. */
    private static final Duration LONGEST_STEP = Duration.ofSeconds(30);

    private ModelCheck() {}

    /** Makes the check of this id. A model that throws or hangs ends the case as ERROR. */
    public static <S, O extends Op<?, R>, R> void check(
            Case c, Round round, String id, Model<S, O, R> model, List<Event<O, R>> events) {
        List<Invocation<O, R>> invocations = events.stream()
                .filter(event -> event.ok() || (event.op().writes() && !event.rejected()))
                .map(ModelCheck::invocation)
                .toList();
        Function<List<Invocation<O, R>>, Judgement> judge =
                some -> new GuardedModel<>(id, model, c.options().requestTimeout(LONGEST_STEP)).judge(some);
        Function<String, Judgement> ofObject = name -> judge.apply(invocations.stream()
                .filter(it -> name.equals(String.valueOf(model.part(it.action()))))
                .toList());
        Judgement judgement = judge.apply(invocations);
        if (judgement instanceof Judgement.Legal(int objects, int operations, var _)) {
            round.checked("operations against the model", operations);
            round.checked("objects against the model", objects);
        }
        if (judgement instanceof Judgement.Inconclusive(String reason))
            c.untested(id + " is undecided; allow fewer writes per object: " + reason);
        else LinearizabilityCheck.check(c, id, judgement, ofObject);
    }

    private static <O, R> Invocation<O, R> invocation(Event<O, R> event) {
        return new Invocation<>(
                event.client(),
                "node " + event.node(),
                event.op(),
                event.outcome(),
                event.ok() ? event.result() : null,
                event.callNanos(),
                event.returnNanos());
    }
}
