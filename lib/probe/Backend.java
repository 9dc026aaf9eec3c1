package probe;

import java.util.List;
import java.util.Set;

/** One way to see and hold the threads of a node. */
interface Backend {
    /** The tables of the code that is loaded now. */
    Set<FunctionTable> tables();

    /** Notices the next call of these functions. If they are too many, it takes the first ones. */
    void watch(List<String> functions);

    /** Adds a function to the breakpoint, or the first one to a new breakpoint. */
    void arm(Breakpoint breakpoint, String function);

    /** Reports the calls and the hit that it has not reported yet, and ends a breakpoint that was released. */
    default void poll() {}
}
