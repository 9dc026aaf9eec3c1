package hunt;

import kit.Skipped;

/** An action that the server has, but that this cluster is too small for. A hunt lists it as left out. */
public record UnavailableAction(String reason) implements AdminAction {
    /** Returns the action if the cluster has at least the needed number of nodes. */
    public static AdminAction below(int needed, int nodes, AdminAction action) {
        if (nodes >= needed) return action;
        return new UnavailableAction(nodes == 1 ? Skipped.NEEDS_PEERS : "it needs " + needed + " nodes");
    }

    @Override
    public void perform(int node, int leader) {
        throw new Skipped(reason);
    }
}
