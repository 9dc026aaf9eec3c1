package nemesis.kinds;

import cluster.LossyDisk;
import deploy.Deployment;
import fault.BreakableNode;
import fault.CrashPoint;
import fault.CrashPointTries;
import fault.Injected;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kit.Case;
import probe.NodeProbe;
import search.Dice;
import search.ScheduleStep;

/** A node loses power at a {@link CrashPoint}, or in the middle of its next fsync. */
record CrashPointKind(boolean torn) implements DiskKind {
    private static final int MAX_POINT = 14;

    @Override
    public String name() {
        return torn ? "torn-write" : "power-loss-at";
    }

    @Override
    public List<String> parameters() {
        return List.of(torn ? "PERCENT" : "POINT");
    }

    @Override
    public String label() {
        return "power loss";
    }

    @Override
    public Set<String> faultNames() {
        return Set.of(torn ? "torn write" : "crash point");
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(ScheduleStep.of(
                name(),
                dice.oneOf(targets),
                torn ? dice.between(30, 99) : dice.between(1, dice.between(1, MAX_POINT))));
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        PowerLossKind.requireOwnDisk(deployment, step);
        BreakableNode node = deployment.node(step.number(0));
        LossyDisk disk = disk(deployment, step);
        CrashPointTries tries = c.context().find(CrashPointTries.class).orElseGet(CrashPointTries::new);
        String word = step.arguments().get(ArmedFault.POINT);
        boolean named = isName(ArmedFault.POINT, word);
        CrashPoint point = named
                ? new CrashPoint(node, disk, word.equals(NodeProbe.ANY) ? tries.leastTried() : word + ":1", 0)
                : new CrashPoint(node, disk, torn ? 1 : step.number(1), torn ? step.number(1) : 0);
        Injected injected = point.in(c);
        return new ArmedFault(
                () -> point.hit().isPresent(),
                () -> point.hit().filter(_ -> named),
                () -> point.hit().map(hit -> node.process().id() + " at " + hit),
                () -> {
                    injected.undo();
                    if (!torn) point.hit().ifPresent(hit -> tries.add(hit, 1));
                    node.launch();
                });
    }

    @Override
    public boolean strikesLater() {
        return true;
    }

    @Override
    public boolean isName(int argument, String word) {
        return !torn
                && argument == ArmedFault.POINT
                && word.matches("any|(before|after):(fsync|rename|exchange|delete|truncate):/[^\\s|]*");
    }

    @Override
    public Optional<String> fallback() {
        return Optional.of("power-loss");
    }

    @Override
    public String undoneBy() {
        return "restart";
    }
}
