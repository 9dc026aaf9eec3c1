package fault.kinds;

import cluster.Node;
import deploy.Deployment;
import fault.Failpoint;
import fault.ThreadFault;
import fault.kinds.FaultSyntax.Parameter;
import java.util.List;
import java.util.Optional;
import probe.FunctionSample;
import search.Dice;
import search.ScheduleStep;

/** Threads are held again and again at the entries of some functions. */
public final class PreemptKind extends ThreadKind {
    public static final String NAME = "sim.preempt";

    private static final List<Integer> FUNCTION_COUNTS = List.of(32, 64, 128, 128);
    private static final List<Integer> MICROS = List.of(3_000, 30_000, 100_000, 100_000, 300_000);
    private static final int MAX_SEED = 99_999;

    PreemptKind() {
        super(NAME, Parameter.positiveOrName("FUNCTIONS", _ -> true), Parameter.positive("MICROS"));
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        return super.unavailable(deployment, step)
                .or(() -> Failpoint.unavailable(deployment.node(step.number(0)).process()));
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        var functions = new FunctionSample(dice.oneOf(FUNCTION_COUNTS), dice.between(0, MAX_SEED));
        return List.of(new ScheduleStep(
                name(), List.of("" + dice.oneOf(targets), functions.toString(), "" + dice.oneOf(MICROS))));
    }

    @Override
    ThreadFault faultOn(Node node, ScheduleStep step) {
        return ThreadFault.preempt(node, step.arguments().get(1), step.number(2));
    }
}
