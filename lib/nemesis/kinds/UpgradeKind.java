package nemesis.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import java.util.Optional;
import java.util.Set;
import kit.Case;
import search.ScheduleStep;

/** A node stops gracefully, and its restart is as the newer release. */
final class UpgradeKind implements FaultKind {

    @Override
    public String name() {
        return "upgrade";
    }

    @Override
    public Set<String> faultNames() {
        return Set.of("another release");
    }

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.node(step.number(0)).isUpgradable()) return Optional.empty();
        return Optional.of("the cluster was not started as an older release");
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.stopForUpgrade();
        return node::launch;
    }

    @Override
    public String undoneBy() {
        return "restart";
    }
}
