package nemesis.kinds;

import deploy.Deployment;
import fault.CutMode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** A group of nodes is cut off from all others, by refusal or by silence. */
record PartitionKind(CutMode mode) implements NetworkKind {

    @Override
    public String name() {
        return mode == CutMode.REFUSE ? "cut" : "blackhole";
    }

    @Override
    public Aim aim() {
        return Aim.GROUP;
    }

    @Override
    public String label() {
        return "partition";
    }

    @Override
    public Set<String> faultNames() {
        return Set.of("cut", "flapping", "reset");
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        Set<Integer> group = new TreeSet<>();
        int size = dice.between(1, Math.max(1, targets.size() / 2));
        while (group.size() < size) group.add(dice.oneOf(targets));
        return List.of(
                new ScheduleStep(name(), group.stream().map(String::valueOf).toList()));
    }

    @Override
    public boolean silencesNode() {
        return true;
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        return deployment.network().isolate(mode, nodes(step).toArray(Integer[]::new))::undo;
    }
}
