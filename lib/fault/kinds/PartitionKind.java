package fault.kinds;

import deploy.Deployment;
import fault.CutMode;
import fault.kinds.FaultSyntax.Aim;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** A group of nodes is cut off from all others, by refusal or by silence. */
final class PartitionKind extends NetworkKind {

    private final CutMode mode;

    PartitionKind(CutMode mode) {
        super(FaultDescription.onLinks(mode == CutMode.REFUSE ? "cut" : "blackhole", Aim.GROUP)
                .labelled("partition", "cut", "flapping", "reset")
                .with(Trait.PARTITIONS, Trait.DISABLES_NODE, Trait.SILENCES_NODE));
        this.mode = mode;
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
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(
                deployment.network().isolate(mode, syntax().nodes(step).toArray(Integer[]::new)));
    }
}
