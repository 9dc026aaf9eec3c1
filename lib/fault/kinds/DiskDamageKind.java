package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.DiskDamage;
import fault.Injected;
import fault.kinds.FaultSyntax.Parameter;
import java.util.List;
import java.util.Optional;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** A node is killed, and its files are damaged before its restart. */
final class DiskDamageKind extends DiskKind {

    private final DiskDamage.Type type;

    DiskDamageKind(DiskDamage.Type type) {
        super(describe(type)
                .labelled("disk damage", "disk damage")
                .with(Trait.ON_REQUEST, Trait.DAMAGES_NODE, Trait.EXCUSES_CRASH));
        this.type = type;
    }

    private static FaultDescription describe(DiskDamage.Type type) {
        return switch (type) {
            case FLIP_BIT -> FaultDescription.untilRestart("flip-bit", Parameter.positive("SEED"));
            case TRUNCATE_FILE -> FaultDescription.untilRestart("truncate-file", Parameter.positive("SEED"));
            case WIPE_DISK -> FaultDescription.untilRestart("wipe-disk");
        };
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.ids().size() < 3) return Optional.of("it is for a minority of at least three nodes");
        return super.unavailable(deployment, step);
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        if (type == DiskDamage.Type.WIPE_DISK) return super.draw(dice, deployment, targets);
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.between(1, 9999)));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.kill();
        Injected damage =
                new DiskDamage(disk(deployment, step), type, step.numbers().getLast()).in(c);
        return FaultHandle.of(damage, () -> {
            node.launch();
            node.mayCrash();
        });
    }
}
