package fault.kinds;

import deploy.Deployment;
import deploy.Network;
import fault.Bandwidth;
import fault.kinds.FaultSyntax.Aim;
import fault.kinds.FaultSyntax.Parameter;
import java.util.List;
import kit.Case;
import search.ScheduleStep;

/** The links of a node carry so little that messages queue up. They arrive late, when the links are healed. */
final class ThrottleKind extends NetworkKind {
    private static final List<Integer> RATES_KBPS = List.of(1, 5, 50);

    ThrottleKind() {
        super(FaultDescription.onLinks(
                        "throttle", Aim.NODE, Parameter.positive("KBPS").drawnFrom(RATES_KBPS))
                .labelled("slow network", "bandwidth"));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        Network network = deployment.network();
        return FaultHandle.of(network.begin(new Bandwidth(network.links(), links(network, step), step.number(1))));
    }
}
