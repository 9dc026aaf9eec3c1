package load;

import java.util.ArrayList;
import java.util.List;

/**
 * The garbage of a load's set-up, and of earlier cases in this JVM. Collecting it during the load would pause the
 * generator, which counts as lag.
 */
final class EarlierGarbage {
    private static final List<Clock> RUNNING = new ArrayList<>();

    private EarlierGarbage() {}

    /** Collects it before the load with this clock starts, unless that would pause another load. */
    static synchronized void collectBefore(Clock clock) {
        RUNNING.removeIf(Clock::isStopped);
        if (RUNNING.isEmpty()) System.gc();
        RUNNING.add(clock);
    }
}
