package hunt.execution;

import fault.kinds.FaultKind;
import fault.kinds.Trait;
import hunt.steps.FaultTraits;
import java.util.List;
import java.util.Set;

/** A fault that has hit the server, with the states just before it struck and just before it was undone. */
public record Hit(FaultKind kind, List<Integer> nodes, ClusterState before, ClusterState after) {
    public boolean restarts() {
        return kind.has(Trait.RESTARTS);
    }

    public boolean isOnLeader() {
        return nodes.contains(before.leader());
    }

    public boolean isOnAnyOf(Set<Integer> some) {
        return nodes.stream().anyMatch(some::contains);
    }

    public boolean changedLeader() {
        return after.leaderChanges() > before.leaderChanges();
    }

    public boolean deposedLeader() {
        return isOnLeader() && changedLeader();
    }

    /** The writes that were acknowledged while it lasted. */
    public long writes() {
        return after.writes() - before.writes();
    }

    public boolean followsCatchUpFrom(Hit earlier) {
        return before.writes() > earlier.after.writes()
                && before.behind().isEmpty()
                && before.disabled().isEmpty();
    }

    public boolean missedMemberChange() {
        return kind.has(Trait.SILENCES_NODE) && after.memberChanges() > before.memberChanges();
    }

    public boolean leftNoNode() {
        return after.disabled().size() == after.size();
    }

    /** Whether it cut off exactly so many nodes. */
    public boolean splitOff(int count) {
        return FaultTraits.splits(kind) && nodes.size() == count;
    }
}
