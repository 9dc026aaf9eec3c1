package hunt.execution;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import workload.LeanClients;

/** Sends a number of writes to one node, from many clients at once. */
final class Backlog {
    private final ClusterControl cluster;
    private final LeanClients clients;
    private final int node;
    private final int writes;
    private final int atOnce;
    private final AtomicInteger ended = new AtomicInteger();
    private final AtomicInteger served = new AtomicInteger();
    private int begun;

    private Backlog(ClusterControl cluster, LeanClients clients, int node, int writes, int atOnce) {
        this.cluster = cluster;
        this.clients = clients;
        this.node = node;
        this.writes = writes;
        this.atOnce = atOnce;
    }

    /** It goes to the leader, even if that has a fault. Empty if the round's clients cannot send it. */
    static Optional<Backlog> of(ClusterControl cluster, int writes, int atOnce) {
        return cluster.clients
                .filter(LeanClients::canTakeBacklog)
                .flatMap(clients -> clients.nodes().stream()
                        .filter(node -> cluster.target.hasLeader()
                                ? node == cluster.leadership.leader()
                                : cluster.deployment.node(node).runs())
                        .findFirst()
                        .map(node -> new Backlog(cluster, clients, node, writes, atOnce)));
    }

    /** Begins the writes that are due. Returns whether all have ended, with an answer or without. */
    boolean advance() {
        int due = Math.min(writes, ended.get() + atOnce) - begun;
        for (int i = 0; i < due; i++) clients.addToBacklog(node, this::writeEnded);
        begun += due;
        boolean isOver = ended.get() == writes;
        cluster.trace().largestBacklog = Math.max(cluster.trace().largestBacklog, Math.min(atOnce, served.get()));
        return isOver;
    }

    private void writeEnded(boolean wasServed) {
        if (wasServed) served.incrementAndGet();
        ended.incrementAndGet();
        cluster.wakeup.signal();
    }
}
