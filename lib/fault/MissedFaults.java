package fault;

import java.util.function.Consumer;
import kit.Case;

/**
 * While it is open, a fault that misses the server is reported to a listener, and does not make the case inconclusive.
 * Some faults of a random schedule always miss, such as a cut between two nodes that are down.
 */
public final class MissedFaults implements AutoCloseable {
    private final Consumer<String> listener;
    private volatile boolean open = true;

    public MissedFaults(Case c, Consumer<String> listener) {
        this.listener = listener;
        c.closeAtEnd(this);
    }

    /** Whether a miss is tolerated now. */
    public static boolean areTolerated(Case c) {
        return c.open(MissedFaults.class).stream().anyMatch(it -> it.open);
    }

    static void report(Case c, String reason) {
        c.open(MissedFaults.class).stream()
                .filter(it -> it.open)
                .findFirst()
                .ifPresentOrElse(it -> it.listener.accept(reason), () -> c.untested(reason));
    }

    @Override
    public void close() {
        open = false;
    }
}
