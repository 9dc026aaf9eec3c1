package nemesis.kinds;

import deploy.Deployment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** All links of a node are slow, but well below the usual election time-outs. */
final class LatencyKind implements NetworkKind {
    private static final int MIN_MS = 20;
    private static final int MAX_MS = 200;

    @Override
    public String name() {
        return "latency";
    }

    @Override
    public List<String> parameters() {
        return List.of("MS");
    }

    @Override
    public String label() {
        return "slow network";
    }

    @Override
    public Set<String> faultNames() {
        return Set.of("latency", "bandwidth");
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.between(MIN_MS, MAX_MS)));
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        return deployment.network().delay(Duration.ofMillis(step.number(1)), step.number(0))::undo;
    }

    @Override
    public boolean disablesNode() {
        return false;
    }
}
