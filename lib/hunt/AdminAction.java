package hunt;

import java.util.List;

/** A task such as a compaction. It runs in the background, so that faults land during it, and it may fail. */
@FunctionalInterface
public interface AdminAction {
    void perform(int node, int leader) throws Exception;

    /** Whether it stops and starts the node. No fault hits that process meanwhile, and a failure ends the round. */
    default boolean takesNodeOver() {
        return false;
    }

    /** The nodes that it takes over if it is aimed at this one. */
    default List<Integer> nodesTaken(int node) {
        return takesNodeOver() ? List.of(node) : List.of();
    }

    /** A transfer of leadership. One that is aimed at the leader goes to the next node. */
    static AdminAction transfer(List<Integer> ids, AdminAction toAnother) {
        return (node, leader) ->
                toAnother.perform(node == leader ? ids.get((ids.indexOf(node) + 1) % ids.size()) : node, leader);
    }
}
