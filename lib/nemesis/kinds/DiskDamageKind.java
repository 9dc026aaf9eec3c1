package nemesis.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.DiskDamage;
import java.util.List;
import java.util.Optional;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** A node is killed, and its files are damaged before its restart. */
record DiskDamageKind(DiskDamage.Type type) implements DiskKind {

    @Override
    public String name() {
        return switch (type) {
            case FLIP_BIT -> "flip-bit";
            case TRUNCATE_FILE -> "truncate-file";
            case WIPE_DISK -> "wipe-disk";
        };
    }

    @Override
    public List<String> parameters() {
        return type == DiskDamage.Type.WIPE_DISK ? List.of() : List.of("SEED");
    }

    @Override
    public String label() {
        return "disk damage";
    }

    @Override
    public boolean isDefault() {
        return false;
    }

    @Override
    public boolean damagesNode() {
        return true;
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.ids().size() < 3) return Optional.of("it is for a minority of at least three nodes");
        return DiskKind.super.unavailable(deployment, step);
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        if (type == DiskDamage.Type.WIPE_DISK) return DiskKind.super.draw(dice, deployment, targets);
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.between(1, 9999)));
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.kill();
        new DiskDamage(disk(deployment, step), type, step.numbers().getLast()).in(c);
        return () -> {
            node.launch();
            node.process().mayExit();
        };
    }

    @Override
    public String undoneBy() {
        return "restart";
    }
}
