package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import java.util.Optional;
import kit.Case;
import search.ScheduleStep;

/** A node stops gracefully, and its restart is as the newer release. */
final class UpgradeKind extends FaultKind {

    UpgradeKind() {
        super(FaultDescription.untilRestart("upgrade").labelled("upgrade", "another release"));
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.node(step.number(0)).isUpgradable()) return Optional.empty();
        return Optional.of("the cluster was not started as an older release");
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.stopForUpgrade();
        return FaultHandle.restarting(node);
    }
}
