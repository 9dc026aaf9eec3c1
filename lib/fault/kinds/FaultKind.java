package fault.kinds;

import deploy.Deployment;
import fault.kinds.FaultSyntax.Aim;
import fault.kinds.FaultSyntax.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** One kind of fault, for any deployment. A new one is a file in this package and an entry in {@link FaultKinds}. */
public abstract class FaultKind {
    private final FaultDescription description;

    FaultKind(FaultDescription description) {
        this.description = description;
    }

    public final FaultDescription description() {
        return description;
    }

    /** The name of its step. */
    public final String name() {
        return syntax().name();
    }

    public final FaultSyntax syntax() {
        return description.syntax();
    }

    public final boolean has(Trait trait) {
        return description.traits().contains(trait);
    }

    /** The reason for which this deployment cannot have the step, with the remedy. */
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        return Optional.empty();
    }

    /** Draws a step for one of the targets, or several steps that follow each other without a wait. */
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        List<String> arguments = new ArrayList<>();
        if (syntax().aim() != Aim.NONE) arguments.add("" + dice.oneOf(targets));
        if (syntax().aim() == Aim.PAIR) arguments.add("" + dice.oneOf(deployment.ids()));
        for (Parameter parameter : syntax().parameters())
            arguments.add("" + parameter.draw().apply(dice));
        return List.of(new ScheduleStep(name(), arguments));
    }

    /** Injects the fault and proves it. */
    public abstract FaultHandle apply(Case c, Deployment deployment, ScheduleStep step);
}
