package systems.kv;

import java.util.Set;

/** Single attempts to change the voters by way of a member. Each may be repeated after any outcome. */
public interface Reconfiguration {
    /** The voters that this node knows, by the server's own ids. A replaced member may have a new one. */
    default Set<String> voters(int via) throws Exception {
        throw new UnsupportedOperationException("voters()");
    }

    void remove(int via, int node) throws Exception;

    /** Whether a member that is added again has its old id, so that a late request can remove it. */
    default boolean reusesIds() {
        return true;
    }

    default boolean addsRunningMembers() {
        return false;
    }

    /** The node is down, and is started afterwards, unless {@link #addsRunningMembers}. */
    void add(int via, int node) throws Exception;
}
