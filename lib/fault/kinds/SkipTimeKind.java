package fault.kinds;

import deploy.Deployment;
import fault.Fault;
import fault.Witness;
import fault.kinds.FaultSyntax.Parameter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.NoWitness;
import kit.UsageError;
import kit.simulated.SkippedTime;
import search.ScheduleStep;

/** All machines, also that of the clients, are suspended while their clocks go on. */
final class SkipTimeKind extends SimulatedKind {
    private static final List<Integer> MINUTES = List.of(2, 11, 65, 250);
    private static final long MAX_MINUTES = Duration.ofDays(60).toMinutes();

    SkipTimeKind() {
        super(FaultDescription.onCluster(
                        "sim.skip-time", "resume", Parameter.positive("MINUTES").drawnFrom(MINUTES))
                .aimedFormOf("pause")
                .labelled("pause", "time skip")
                .with(Trait.MOMENTARY));
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.faultModel().redundancy().maxDown() < deployment.ids().size())
            return Optional.of("the fault model does not let all nodes pause");
        return super.unavailable(deployment, step);
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        if (step.number(0) > MAX_MINUTES)
            throw new UsageError("'" + step + "': skip at most " + MAX_MINUTES + " minutes");
        return FaultHandle.of(new TimeSkip(Duration.ofMinutes(step.number(0))).in(c));
    }

    /** Its witness is the monotonic clock, which all nodes share with the case. */
    private record TimeSkip(Duration time) implements Fault {
        @Override
        public String target() {
            return "all nodes";
        }

        @Override
        public Witness inject() {
            long before = System.nanoTime();
            SkippedTime.skip(time);
            Duration passed = Duration.ofNanos(System.nanoTime() - before);
            if (passed.compareTo(time) < 0) throw new NoWitness("the clock has advanced only by " + passed);
            return new Witness("the clocks have advanced by " + passed.toMinutes() + " min", () -> "the nodes go on");
        }
    }
}
