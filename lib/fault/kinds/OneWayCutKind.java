package fault.kinds;

import deploy.Deployment;
import deploy.Network;
import fault.kinds.FaultSyntax.Aim;
import java.util.List;
import kit.Case;
import links.Link;
import search.ScheduleStep;

/** Connections that one node opens to another are refused. */
final class OneWayCutKind extends NetworkKind {

    OneWayCutKind() {
        super(FaultDescription.onLinks("cut-one-way", Aim.PAIR)
                .labelled("partition", "one-way cut")
                .with(Trait.PARTITIONS));
    }

    @Override
    List<Link> links(Network network, ScheduleStep step) {
        return network.linksFrom(step.number(0), step.number(1));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(deployment.network().cutOneWay(step.number(0), step.number(1)));
    }
}
