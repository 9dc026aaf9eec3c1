package nemesis.kinds;

import deploy.Deployment;
import deploy.Network;
import java.util.List;
import java.util.Set;
import kit.Case;
import links.Link;
import search.Dice;
import search.ScheduleStep;

/** Two nodes are cut off from each other, and both still reach all others. */
final class BridgeKind implements NetworkKind {

    @Override
    public String name() {
        return "cut-between";
    }

    @Override
    public Aim aim() {
        return Aim.PAIR;
    }

    @Override
    public String label() {
        return "partition";
    }

    @Override
    public Set<String> faultNames() {
        return Set.of("cut");
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.oneOf(deployment.ids())));
    }

    @Override
    public List<Link> links(Network network, ScheduleStep step) {
        return network.linksBetween(step.number(0), step.number(1));
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        return deployment.network().cutBetween(step.number(0), step.number(1))::undo;
    }

    @Override
    public boolean disablesNode() {
        return false;
    }
}
