package simulation.threads;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** Holds threads at drawn system calls, as a busy machine does. A hold after a sleep makes its timer late. */
record CallHolds(Kernel kernel, ThreadPlan plan, int pointsPerHold, Predicate<SimThread> applies)
        implements Interference {
    @Override
    public SimThread choose(SimThread drawn, List<SimThread> ready) {
        RandomGenerator random = kernel.random("holds at calls");
        if (drawn.call() != null && random.nextInt(pointsPerHold) == 0 && applies.test(drawn) && hasRival(drawn)) {
            var _ = kernel.get(Holds.class)
                    .begin(drawn, "the call " + drawn.call().sys(), plan.drawHoldNanos(random));
        }
        return drawn;
    }

    /** A hold of the only thread changes no order. A parent that waits for its child is no rival. */
    private boolean hasRival(SimThread drawn) {
        return kernel.processes().stream()
                .flatMap(process -> process.threads().stream())
                .anyMatch(other ->
                        other != drawn && (other.call() == null || other.call().sys() != Sys.WAIT4));
    }

    @Override
    public Optional<String> witness() {
        return Optional.empty();
    }
}
