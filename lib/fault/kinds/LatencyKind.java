package fault.kinds;

import deploy.Deployment;
import fault.kinds.FaultSyntax.Aim;
import fault.kinds.FaultSyntax.Parameter;
import java.time.Duration;
import java.util.List;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** All links of a node are slow, but well below the usual election time-outs. */
final class LatencyKind extends NetworkKind {
    private static final int MIN_MS = 20;
    private static final int MAX_MS = 200;

    LatencyKind() {
        super(FaultDescription.onLinks("latency", Aim.NODE, Parameter.positive("MS"))
                .labelled("slow network", "latency", "bandwidth"));
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.between(MIN_MS, MAX_MS)));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(deployment.network().delay(Duration.ofMillis(step.number(1)), step.number(0)));
    }
}
