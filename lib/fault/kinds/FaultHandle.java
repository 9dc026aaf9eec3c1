package fault.kinds;

import fault.BreakableNode;
import fault.Injected;
import java.util.Optional;
import java.util.function.Supplier;

/** A fault that was applied. It knows whether it hit the server, and undoes it. */
public interface FaultHandle {
    /** Does not wait for a node to serve. */
    void undo();

    /** Why the fault did not reach the server. That may show only when it is undone. */
    Optional<String> miss();

    /** False while it waits for its function or crash point. */
    default boolean hasStruck() {
        return true;
    }

    /** Once it has struck, the function or the crash point that a replay has to name. */
    default Optional<String> point() {
        return Optional.empty();
    }

    /** Where it holds a thread, for a reader. */
    default Optional<String> heldAt() {
        return Optional.empty();
    }

    /** The kind of fault that hit the node in place of this one. */
    default Optional<String> substitute() {
        return Optional.empty();
    }

    static FaultHandle of(Injected fault) {
        return of(fault, fault::undo);
    }

    static FaultHandle of(Injected fault, Runnable recovery) {
        return of(fault::miss, recovery);
    }

    private static FaultHandle of(Supplier<Optional<String>> miss, Runnable recovery) {
        return new FaultHandle() {
            @Override
            public void undo() {
                recovery.run();
            }

            @Override
            public Optional<String> miss() {
                return miss.get();
            }
        };
    }

    /** For a node whose process has just been ended. */
    static FaultHandle restarting(BreakableNode node) {
        Optional<String> miss = node.missOfLastEnd();
        return of(() -> miss, node::launch);
    }
}
