package fault.kinds;

import deploy.Deployment;
import fault.kinds.FaultSyntax.Parameter;
import java.time.Duration;
import kit.Case;
import search.ScheduleStep;

/** Each fsync of a node takes longer. */
final class SlowDiskKind extends DiskKind {
    private static final int MIN_MS = 50;
    private static final int MAX_MS = 300;

    SlowDiskKind() {
        super(FaultDescription.onNode(
                        "slow-disk", "fast-disk", Parameter.positive("MS").drawnBetween(MIN_MS, MAX_MS))
                .with(Trait.SHARES_NODE));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(deployment.node(step.number(0)).slowDisk(Duration.ofMillis(step.number(1))));
    }
}
