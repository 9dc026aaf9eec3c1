package fault.kinds;

import deploy.Deployment;
import fault.kinds.FaultSyntax.Aim;
import fault.kinds.FaultSyntax.Parameter;
import java.time.Duration;
import kit.Case;
import search.ScheduleStep;

/** All links of a node are slow, but well below the usual election time-outs. */
final class LatencyKind extends NetworkKind {
    private static final int MIN_MS = 20;
    private static final int MAX_MS = 200;

    LatencyKind() {
        super(FaultDescription.onLinks(
                        "latency", Aim.NODE, Parameter.positive("MS").drawnBetween(MIN_MS, MAX_MS))
                .labelled("slow network", "latency", "bandwidth"));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(deployment.network().delay(Duration.ofMillis(step.number(1)), step.number(0)));
    }
}
