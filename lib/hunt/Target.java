package hunt;

import deploy.Deployed;
import driver.FaultModel;
import driver.Told;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import search.Choices;

/** A running cluster with its workload, as a hunt sees it. */
public interface Target extends Deployed {
    /**
     * How a hunt wants its next cluster.
     *
     * @param name differs from cluster to cluster
     * @param links whether network faults are wanted
     * @param lossyDisks whether disk faults are wanted
     */
    record Setup(String name, boolean links, boolean lossyDisks, Choices choices) {}

    /** Starts a cluster and waits until it serves. All that it opens in the case is closed with the cluster. */
    @FunctionalInterface
    interface Factory {
        Target start(Setup setup) throws Exception;
    }

    /** Passes workloads to {@link Round#run}; or runs its own clients around {@link Round#applyFaults}, and checks. */
    void run(Round round) throws Exception;

    /** Checks the data that rounds have left for later ones. Runs before the cluster ends, if its last round passed. */
    default void finish() throws Exception {}

    /** Whether its last round has left a costly check to {@link #finish}. A search then prefers further rounds. */
    default boolean hasDeferredChecks() {
        return false;
    }

    /** Whether it can run further rounds. Otherwise each round gets a new cluster. */
    default boolean isReusable() {
        return true;
    }

    /** False if its clients are programs whose single writes are unseen. A hunt then waits for ready nodes instead. */
    default boolean showsWrites() {
        return true;
    }

    /** How long a hunt waits for the first failover, and for a write to a healed cluster. */
    default Duration longestOutage() {
        return Duration.ofSeconds(10);
    }

    /** How long a healed cluster may take to serve each workload again, before {@code --time-scale}. */
    default Duration longestRecovery() {
        return Duration.ofSeconds(45);
    }

    /** Whether it is one process that restarts quickly and has no actions. Its rounds are then series of crashes. */
    default boolean isEmbedded() {
        return false;
    }

    /** The nodes that may get faults. */
    default List<Integer> faultTargets() {
        return deployment().ids();
    }

    /** The fault model of one node now. It may lack faults that the deployment's has. */
    default FaultModel faultModel(int node) {
        return deployment().faultModel();
    }

    /** Whether {@link #status} names a leader. */
    default boolean hasLeader() {
        return false;
    }

    /** Whether any majority of its nodes can elect a leader and take the writes of its clients. */
    default boolean needsOnlyMajority() {
        return false;
    }

    /** What a node says of itself. It is asked many times a second; an exception stands for no answer. */
    default Told status(int node) throws Exception {
        return Told.noLeader();
    }

    /** Whether an unanswered request may yet remove a member, so that the size of a majority is not known. */
    default boolean hasOpenRemoval() {
        return false;
    }

    /** Ends that doubt once the faults are undone, and leaves the cluster with all its members. */
    default void settleRemovals() {}

    /** What an operator does to a running cluster, by the names of their steps. They are drawn like faults. */
    default Map<String, AdminAction> actions() {
        return Map.of();
    }
}
