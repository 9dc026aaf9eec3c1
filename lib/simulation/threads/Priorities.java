package simulation.threads;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import simulation.kernel.SimThread;

/**
 * Runs the node's ready thread of the highest priority, as in probabilistic concurrency testing (PCT). Priorities are
 * drawn, and at each change point the running thread drops below all others. Change points recur, so a thread that
 * polls cannot keep the others from running.
 */
final class Priorities implements Interference {
    private static final int POINTS_PER_CALL = 2;

    private final RandomGenerator random;
    private final long meanPoints;
    private final Map<SimThread, Long> priorities = new HashMap<>();
    private long pointsLeft;
    private long changePoints;
    private long overrides;

    Priorities(int callsPerChange, RandomGenerator random) {
        this.random = random;
        meanPoints = (long) POINTS_PER_CALL * callsPerChange;
        pointsLeft = drawInterval();
    }

    private long drawInterval() {
        return random.nextLong(1, 2 * meanPoints);
    }

    @Override
    public SimThread choose(SimThread drawn, List<SimThread> ready) {
        SimThread best = drawn;
        for (int i = 0; i < ready.size(); i++) {
            SimThread other = ready.get(i);
            if (other != best && other.node() == best.node() && priorityOf(other) > priorityOf(best)) best = other;
        }
        if (best != drawn) overrides++;
        if (--pointsLeft == 0) {
            changePoints++;
            priorities.put(best, -changePoints);
            pointsLeft = drawInterval();
        }
        return best;
    }

    private long priorityOf(SimThread thread) {
        return priorities.computeIfAbsent(thread, _ -> random.nextLong(Long.MAX_VALUE));
    }

    @Override
    public Optional<String> witness() {
        if (overrides == 0) return Optional.empty();
        return Optional.of(overrides + " other choices of thread, " + changePoints + " change points");
    }
}
