package fault.kinds;

import deploy.Deployment;
import deploy.Network;
import fault.kinds.FaultSyntax.Aim;
import java.util.List;
import kit.Case;
import links.Link;
import search.ScheduleStep;

/** Two nodes are cut off from each other, and both still reach all others. */
final class BridgeKind extends NetworkKind {

    BridgeKind() {
        super(FaultDescription.onLinks("cut-between", Aim.PAIR)
                .labelled("partition", "cut")
                .with(Trait.PARTITIONS));
    }

    @Override
    List<Link> links(Network network, ScheduleStep step) {
        return network.linksBetween(step.number(0), step.number(1));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(deployment.network().cutBetween(step.number(0), step.number(1)));
    }
}
