package fault.kinds;

import cluster.Node;
import fault.ThreadFault;
import fault.kinds.FaultSyntax.Parameter;
import java.util.List;
import search.ScheduleStep;

/** One thread does not run for a while, and the rest of its process goes on. */
final class StarveKind extends ThreadKind {
    private static final int LATEST_CALL = 24;
    private static final List<Integer> MICROS = List.of(100, 3_000, 30_000, 300_000, 1_000_000, 3_000_000);

    StarveKind() {
        super(
                "sim.starve",
                Parameter.positive("CALL").drawnBetween(1, LATEST_CALL),
                Parameter.positive("MICROS").drawnFrom(MICROS));
    }

    @Override
    ThreadFault faultOn(Node node, ScheduleStep step) {
        return ThreadFault.starve(node, step.number(1), step.number(2));
    }
}
