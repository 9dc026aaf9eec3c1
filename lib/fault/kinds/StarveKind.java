package fault.kinds;

import cluster.Node;
import deploy.Deployment;
import fault.ThreadFault;
import fault.kinds.FaultSyntax.Parameter;
import java.util.List;
import search.Dice;
import search.ScheduleStep;

/** One thread does not run for a while, and the rest of its process goes on. */
final class StarveKind extends ThreadKind {
    private static final int LATEST_CALL = 24;
    private static final List<Integer> MICROS = List.of(100, 3_000, 30_000, 300_000, 1_000_000, 3_000_000);

    StarveKind() {
        super("sim.starve", Parameter.positive("CALL"), Parameter.positive("MICROS"));
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.between(1, LATEST_CALL), dice.oneOf(MICROS)));
    }

    @Override
    ThreadFault faultOn(Node node, ScheduleStep step) {
        return ThreadFault.starve(node, step.number(1), step.number(2));
    }
}
