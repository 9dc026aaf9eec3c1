package hunt.execution;

import java.util.Set;

/**
 * What a hunt knows of its cluster at one moment.
 *
 * @param writes the number of acknowledged writes
 * @param disabled the nodes that faults keep out of the cluster
 * @param starting the nodes that were restarted, and have not served since
 * @param behind the nodes that have not caught up since their last fault
 * @param actions the actions that are running
 * @param idle whether clients hold their writes back
 * @param silent whether they send nothing at all
 * @param atEvent whether a trigger holds a node at an event
 */
public record ClusterState(
        int size,
        int leader,
        int leaderChanges,
        int memberChanges,
        long writes,
        Set<Integer> disabled,
        Set<Integer> starting,
        Set<Integer> behind,
        Set<String> actions,
        boolean idle,
        boolean silent,
        boolean atEvent) {
    public boolean isLeaderless() {
        return disabled.contains(leader);
    }
}
