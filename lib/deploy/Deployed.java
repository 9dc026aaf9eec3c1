package deploy;

import fault.BreakableNode;

/** A running server of any kind. These methods are the same for all of them, and lead to every fault. */
public interface Deployed {
    Deployment deployment();

    /** One node, counted from 1: its process, disk, clock and release. */
    default BreakableNode node(int id) {
        return deployment().node(id);
    }

    /** The links between its nodes. */
    default Network network() {
        return deployment().network();
    }
}
