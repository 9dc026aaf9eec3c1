package simulation.threads;

import java.util.List;
import java.util.Optional;
import simulation.kernel.SimThread;

/** One fault on the threads of a node. It outlives the node's processes. */
interface Interference {
    /** As {@link simulation.kernel.ThreadPolicy#choose}. */
    default SimThread choose(SimThread drawn, List<SimThread> ready) {
        return drawn;
    }

    /** Releases its threads. It may be called again. */
    default void end() {}

    /** Its effect so far, if it has had any. */
    Optional<String> witness();
}
