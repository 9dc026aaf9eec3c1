package nemesis.kinds;

import deploy.Deployment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kit.Case;
import search.Dice;
import search.ScheduleStep;

/** The clock of a node jumps ahead, or back for a negative number. */
final class ClockSkewKind implements FaultKind {
    private static final List<Integer> SECONDS = List.of(-3600, -60, -2, 2, 60, 3600);

    @Override
    public String name() {
        return "clock-skew";
    }

    @Override
    public List<String> parameters() {
        return List.of("SECONDS");
    }

    @Override
    public Set<String> faultNames() {
        return Set.of("wrong clock");
    }

    /** Many servers document that they need synchronized clocks. */
    @Override
    public boolean isDefault() {
        return false;
    }

    @Override
    public boolean accepts(List<Integer> arguments) {
        return arguments.size() == 2 && arguments.getLast() != 0;
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.node(step.number(0)).process().pid() > 0) return Optional.empty();
        return Optional.of("only a process on this machine can get another clock");
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.oneOf(SECONDS)));
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        return deployment.node(step.number(0)).clock(Duration.ofSeconds(step.number(1)))::undo;
    }

    @Override
    public String undoneBy() {
        return "reset-clock";
    }

    @Override
    public boolean disablesNode() {
        return false;
    }
}
