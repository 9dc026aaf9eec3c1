package fault;

import cluster.Node;

/** A fault that ends the process of a node, which may stay dead. */
interface NodeEnd extends Fault {
    Node node();

    @Override
    default String target() {
        return node().id();
    }

    @Override
    default boolean mendedAtEnd() {
        return false;
    }
}
