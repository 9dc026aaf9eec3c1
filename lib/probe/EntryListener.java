package probe;

import java.util.Set;
import trace.Tracee;

/** Follows the calls of some native functions, on the tracer's thread. */
public interface EntryListener {
    /** The functions that keep their traps, and get them in new programs. */
    Set<String> awaited();

    /** The thread is at the first instruction of an awaited function. */
    default void entered(Tracee thread, String function) {}
}
