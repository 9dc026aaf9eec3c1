package fault.kinds;

import cluster.Node;
import deploy.Deployment;
import fault.kinds.FaultSyntax.Parameter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kit.Case;
import search.ScheduleStep;

/** The clock of a node jumps ahead, or back for a negative number. */
final class ClockSkewKind extends FaultKind {
    private static final List<Integer> SECONDS = List.of(-3600, -60, -2, 2, 60, 3600);
    private static final Parameter JUMP =
            new Parameter("SECONDS", it -> it != 0, _ -> false, dice -> dice.oneOf(SECONDS));

    /** It is on request, since many servers document that they need synchronized clocks. */
    ClockSkewKind() {
        super(FaultDescription.onNode("clock-skew", "reset-clock", JUMP)
                .labelled("clock skew", "wrong clock")
                .with(Trait.ON_REQUEST));
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        Node process = deployment.node(step.number(0)).process();
        if (process.incarnation() > 0) return process.clock().unavailable();
        return Optional.of("only a process on this machine can get another clock");
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(deployment.node(step.number(0)).clock(Duration.ofSeconds(step.number(1))));
    }
}
