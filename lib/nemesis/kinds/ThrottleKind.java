package nemesis.kinds;

import deploy.Deployment;
import deploy.Network;
import fault.Bandwidth;
import java.util.List;
import java.util.Set;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** The links of a node carry so little that messages queue up. They arrive late, when the links are healed. */
final class ThrottleKind implements NetworkKind {
    private static final List<Integer> RATES_KBPS = List.of(1, 5, 50);

    @Override
    public String name() {
        return "throttle";
    }

    @Override
    public List<String> parameters() {
        return List.of("KBPS");
    }

    @Override
    public String label() {
        return "slow network";
    }

    @Override
    public Set<String> faultNames() {
        return Set.of("bandwidth");
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.oneOf(RATES_KBPS)));
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        Network network = deployment.network();
        return network.begin(new Bandwidth(network.links(), links(network, step), step.number(1)))::undo;
    }

    @Override
    public boolean disablesNode() {
        return false;
    }
}
