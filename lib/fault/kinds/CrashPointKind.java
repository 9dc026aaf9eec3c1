package fault.kinds;

import cluster.LossyDisk;
import deploy.Deployment;
import fault.BreakableNode;
import fault.CrashPoint;
import fault.CrashPointTries;
import fault.Injected;
import fault.kinds.FaultSyntax.Parameter;
import java.util.Optional;
import kit.Case;
import probe.NodeProbe;
import search.ScheduleStep;

/** A node loses power at a {@link CrashPoint}, or in the middle of its next fsync. */
final class CrashPointKind extends DiskKind {
    private static final int MAX_POINT = 14;
    private static final String NAMED_POINT = "any|(before|after):(fsync|rename|exchange|delete|truncate):/[^\\s|]*";

    private final boolean torn;

    CrashPointKind(boolean torn) {
        super(describe(torn).with(Trait.STRIKES_LATER, Trait.LOSES_POWER));
        this.torn = torn;
    }

    private static FaultDescription describe(boolean torn) {
        if (torn)
            return FaultDescription.untilRestart(
                            "torn-write", Parameter.positive("PERCENT").drawnBetween(30, 99))
                    .labelled("power loss", "torn write");
        Parameter point = Parameter.positiveOrName("POINT", word -> word.matches(NAMED_POINT))
                .drawnBy(dice -> dice.between(1, dice.between(1, MAX_POINT)));
        return FaultDescription.untilRestart("power-loss-at", point)
                .labelled("power loss", "crash point")
                .with(Trait.CHOOSES_POINT);
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        PowerLossKind.requireOwnDisk(deployment, step);
        BreakableNode node = deployment.node(step.number(0));
        LossyDisk disk = disk(deployment, step);
        CrashPointTries tries = c.context().find(CrashPointTries.class).orElseGet(CrashPointTries::new);
        String word = step.arguments().get(FaultSyntax.POINT);
        boolean named = syntax().isName(FaultSyntax.POINT, word);
        CrashPoint point = named
                ? new CrashPoint(node, disk, word.equals(NodeProbe.ANY) ? tries.leastTried() : word + ":1", 0)
                : new CrashPoint(node, disk, torn ? 1 : step.number(1), torn ? step.number(1) : 0);
        return new Armed(node, point, point.in(c), named, torn ? new CrashPointTries() : tries);
    }

    private record Armed(
            BreakableNode node, CrashPoint crashPoint, Injected injected, boolean named, CrashPointTries tries)
            implements FaultHandle {
        @Override
        public void undo() {
            injected.undo();
            crashPoint.hit().ifPresent(hit -> tries.add(hit, 1));
            node.launch();
        }

        @Override
        public Optional<String> miss() {
            return injected.miss().or(crashPoint::missOfPowerLoss);
        }

        @Override
        public boolean hasStruck() {
            return crashPoint.hit().isPresent();
        }

        @Override
        public Optional<String> point() {
            return crashPoint.hit().filter(_ -> named);
        }

        @Override
        public Optional<String> substitute() {
            return injected.miss()
                    .filter(_ -> crashPoint.missOfPowerLoss().isEmpty())
                    .map(_ -> "power-loss");
        }
    }
}
