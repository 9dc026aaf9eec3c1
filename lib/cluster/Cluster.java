package cluster;

import java.util.List;
import java.util.concurrent.Executors;
import kit.SetupError;

/** Some nodes that belong together: started side by side, ended together. */
public final class Cluster implements AutoCloseable, Wait.Server {
    private final List<Node> nodes;

    public Cluster(List<Node> nodes) { this(nodes, true); }

    /** @param judged whether they are under test, and no helpers of the case */
    public Cluster(List<Node> nodes, boolean judged) {
        this.nodes = List.copyOf(nodes);
        if (judged) nodes.forEach(Node::judged);
    }

    public List<Node> nodes() { return nodes; }

    /** Throws when a node ended by itself. */
    @Override public void requireAlive() { nodes.forEach(Node::requireAlive); }

    @Override public SetupError late(String message) { return SetupError.ofServer("cluster.answers-in-time", message, String.join("\n", lastWords(true))); }

    /** A wait for a cluster may concern anything, so only nodes that have not opened their port count. */
    @Override public List<NodeStart> pendingStarts() {
        return nodes.stream().flatMap(node -> node.pendingStarts().stream())
            .filter(start -> start.anyException().isPresent() && !start.hasOpenedPort()).toList();
    }

    /** How nodes ended that nobody told to, each with its last log lines; of {@code all}, also what the others logged last. */
    public List<String> lastWords(boolean all) { return nodes.stream().flatMap(n -> n.lastWords(all).stream()).toList(); }

    /** Nodes that ended although nobody asked them to. */
    public List<String> endedByThemselves() { return nodes.stream().filter(Node::endedByItself).map(Node::idWithExcess).toList(); }

    /** Ends all at the same time; a second call does nothing. */
    @Override public void close() {
        try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
            nodes.reversed().forEach(n -> pool.submit(n::close));
        }
    }
}
