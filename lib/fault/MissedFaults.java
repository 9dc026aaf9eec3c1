package fault;

import java.util.function.Consumer;
import kit.Case;
import kit.CaseContext;

/**
 * While it is open, a fault that misses the server is reported to a listener, and does not make the case inconclusive.
 * Some faults of a random schedule always miss, such as a cut between two nodes that are down.
 */
public final class MissedFaults implements AutoCloseable {
    private final Consumer<String> listener;
    private final CaseContext.Binding binding;

    public MissedFaults(Case c, Consumer<String> listener) {
        this.listener = listener;
        binding = c.context().bind(MissedFaults.class, this);
    }

    /** Whether a miss is tolerated now. */
    public static boolean areTolerated(Case c) {
        return c.context().find(MissedFaults.class).isPresent();
    }

    /** Makes the case inconclusive, unless a miss is tolerated now. */
    public static void report(Case c, String reason) {
        c.context()
                .find(MissedFaults.class)
                .ifPresentOrElse(it -> it.listener.accept(reason), () -> c.untested(reason));
    }

    @Override
    public void close() {
        binding.close();
    }
}
