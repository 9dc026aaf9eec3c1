package workload;

import java.util.List;
import kit.Case;

/** Generates the operations of one round, and checks their history. It has no threads and no timeouts of its own. */
public interface Workload {
    /** Runs before any client or fault, as to create a table. */
    default void prepare(WorkloadRunner runner) throws Exception {}

    List<ClientGroup<?>> clients();

    /** Makes the final reads, once the faults are undone and all clients have stopped. */
    default void finish(WorkloadRunner runner) throws Exception {}

    /** Also runs after a crash or an outage, with a history that is not complete. */
    void check(Case c, OpHistory history) throws Exception;
}
