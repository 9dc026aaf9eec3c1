package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.DiskDamage;
import fault.Injected;
import fault.kinds.FaultSyntax.Parameter;
import java.util.Optional;
import kit.Case;
import search.ScheduleStep;

/** A node is killed, and its files are damaged before its restart. */
final class DiskDamageKind extends DiskKind {
    private static final Parameter SEED = Parameter.positive("SEED").drawnBetween(1, 9999);

    private final DiskDamage.Type type;

    DiskDamageKind(DiskDamage.Type type) {
        super(describe(type)
                .labelled("disk damage", "disk damage")
                .with(Trait.ON_REQUEST, Trait.DAMAGES_NODE, Trait.EXCUSES_CRASH));
        this.type = type;
    }

    private static FaultDescription describe(DiskDamage.Type type) {
        return switch (type) {
            case FLIP_BIT -> FaultDescription.untilRestart("flip-bit", SEED);
            case TRUNCATE_FILE -> FaultDescription.untilRestart("truncate-file", SEED);
            case WIPE_DISK -> FaultDescription.untilRestart("wipe-disk");
        };
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.ids().size() < 3) return Optional.of("it is for a minority of at least three nodes");
        return super.unavailable(deployment, step);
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
