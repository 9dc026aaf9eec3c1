package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import fault.ClockStep;
import fault.WallClockWaits;
import fault.kinds.FaultSyntax.Parameter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kit.Case;
import search.ScheduleStep;

/** The clock of a node is set forwards, or back for a negative number, and stays so. */
final class ClockStepKind extends FaultKind {
    /** Just beyond the usual timeouts, leases and retention times, from seconds to three months. */
    private static final List<Integer> SECONDS = List.of(3, 40, 400, 4_000, 90_000, 700_000, 8_000_000);

    private static final Parameter STEP = new Parameter(
            "SECONDS", it -> it != 0, _ -> false, dice -> dice.oneOf(SECONDS) * (dice.chance(50) ? 1 : -1));

    ClockStepKind() {
        super(FaultDescription.onNode("clock-step", "keep-clock", STEP)
                .with(Trait.ON_REQUEST, Trait.MOMENTARY, Trait.LASTS));
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        if (node.process().incarnation() <= 0)
            return Optional.of("only a process on this machine can get another clock");
        return node.process()
                .clock()
                .unavailable()
                .or(() -> Optional.of("threads wait until a time of day, which only --simulate can move")
                        .filter(_ -> node.runs()
                                && WallClockWaits.count(node.process().pid()) > 0));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        return FaultHandle.of(new ClockStep(node, Duration.ofSeconds(step.number(1))).in(c));
    }
}
