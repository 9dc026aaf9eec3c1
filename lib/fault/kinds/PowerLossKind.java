package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import java.util.List;
import kit.Case;
import kit.Skipped;
import search.Dice;
import search.ScheduleStep;

/** A node loses power, and with it all that it has not fsynced. */
final class PowerLossKind extends DiskKind {

    PowerLossKind() {
        super(FaultDescription.endingProcess("power-loss").with(Trait.LOSES_POWER));
    }

    static void requireOwnDisk(Deployment deployment, ScheduleStep step) {
        if (isSharedStorage(deployment, step.number(0)))
            throw new Skipped("'" + step + "': other nodes use this disk, and have to go down first");
    }

    static boolean isSharedStorage(Deployment deployment, int owner) {
        return deployment
                .node(owner)
                .findLossyDisk()
                .filter(disk -> deployment.ids().stream()
                        .filter(id -> id != owner)
                        .flatMap(id -> deployment.node(id).process().filesOpenForWriting().stream())
                        .anyMatch(disk::holds))
                .isPresent();
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        int node = dice.oneOf(targets);
        // replicas hide a missing fsync unless all lose power
        boolean all = dice.between(0, 1) == 0 || isSharedStorage(deployment, node);
        return (all ? targets.reversed() : List.of(node))
                .stream().map(id -> ScheduleStep.of(name(), id)).toList();
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        requireOwnDisk(deployment, step);
        node.losePower();
        return FaultHandle.restarting(node);
    }
}
