package fault.kinds;

import deploy.Deployment;
import fault.kinds.FaultSyntax.Parameter;
import java.time.Duration;
import java.util.List;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** Each fsync of a node takes longer. */
final class SlowDiskKind extends DiskKind {
    private static final int MIN_MS = 50;
    private static final int MAX_MS = 300;

    SlowDiskKind() {
        super(FaultDescription.onNode("slow-disk", "fast-disk", Parameter.positive("MS"))
                .with(Trait.SHARES_NODE));
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.between(MIN_MS, MAX_MS)));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(deployment.node(step.number(0)).slowDisk(Duration.ofMillis(step.number(1))));
    }
}
