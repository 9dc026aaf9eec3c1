package cluster;

import static org.hamcrest.Matchers.empty;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import kit.Case;
import kit.Patience;
import kit.WaitObserver;
import kit.os.OperatingSystem;
import kit.os.Sockets;

/** Finds what a repeated fault leaves behind in the processes that live through it (docs/liveness.md#leaks). */
public final class FaultLeaks {
    /** Each batch has twice the cycles of the one before: a leak keeps pace, while pools fill up. */
    private static final List<Integer> BATCHES = List.of(2, 4, 8, 16, 32);

    private static final int CYCLES_PER_LEAK = 2;
    /** Above the usual idle time of a pooled thread or connection. */
    private static final Duration RECEDING = Duration.ofSeconds(65);

    private final Case c;
    private final List<Node> nodes;

    /** The sum over the nodes, since a leak may move with a role. */
    private record Series(String resource, List<Node> nodes, ToLongFunction<Node> size, List<Long> sums) {
        Series(String resource, List<Node> nodes, ToLongFunction<Node> size) {
            this(resource, nodes, size, new ArrayList<>());
            sums.add(now());
        }

        long now() {
            return nodes.stream().mapToLong(size).sum();
        }

        boolean keptPace(int cycles) {
            return CYCLES_PER_LEAK * (sums.getLast() - sums.get(sums.size() - 2)) >= cycles;
        }

        boolean hasReceded() {
            return 2 * now() <= sums.getFirst() + sums.getLast();
        }

        String describe(String fault) {
            List<String> each = nodes.stream()
                    .map(node -> node + " has " + size.applyAsLong(node))
                    .toList();
            return "%s of all nodes: %s after one and %s more times '%s'; now %s"
                    .formatted(resource, sums, BATCHES, fault, String.join(", ", each));
        }
    }

    public FaultLeaks(Case c, List<Node> nodes) {
        this.c = c;
        this.nodes = nodes;
    }

    private List<Series> measure(List<Node> survivors) {
        OperatingSystem system = OperatingSystem.here();
        return List.of(
                new Series(
                        "descriptors", survivors, node -> Leaks.sum(node, system::openFiles) - clientConnections(node)),
                new Series(
                        "threads",
                        survivors,
                        node -> Leaks.sum(node, pid -> system.threads(pid).size())),
                new Series(
                        "temporary files",
                        nodes,
                        node -> Leaks.temporary(c, node).count()));
    }

    /** Their number is up to the clients. */
    private static long clientConnections(Node node) {
        int port = Sockets.address(node.address()).getPort();
        return node.connections().stream().filter(it -> it.localPort() == port).count();
    }

    /**
     * Repeats the cycle for as long as anything grows with it. Returns whether there is a verdict.
     *
     * @param cycle injects and undoes the fault, and returns whether the cluster is ready for the next one
     * @param rest stops the load, before the wait for growth to recede
     */
    public boolean check(String fault, BooleanSupplier cycle, Runnable rest) {
        Set<Long> before = nodes.stream().map(Node::incarnation).collect(Collectors.toSet());
        if (!cycle.getAsBoolean()) return false;
        List<Node> survivors = nodes.stream()
                .filter(node ->
                        before.contains(node.incarnation()) && !node.processes().isEmpty())
                .toList();
        if (survivors.isEmpty()) return false;
        List<Series> growing = new ArrayList<>(measure(survivors));
        for (int cycles : BATCHES) {
            for (int i = 0; i < cycles; i++) if (!cycle.getAsBoolean()) return false;
            growing.forEach(series -> series.sums.add(series.now()));
            growing.removeIf(series -> !series.keptPace(cycles));
            if (growing.isEmpty()) break;
        }
        if (!growing.isEmpty()) rest.run();
        // not stretched on a busy machine, since idle timeouts follow the wall clock
        long endMs = c.elapsedMs() + (long) (RECEDING.toMillis() * c.options().timeScale());
        Patience.lastWhile(left -> !left.isEmpty(), () -> c.elapsedMs() > endMs, () -> {
            WaitObserver.poll("the growth under '" + fault + "' recedes");
            growing.removeIf(Series::hasReceded);
            return growing;
        });
        c.trail().forget();
        c.require(
                "faults.leave-no-leak",
                growing.stream().map(series -> series.describe(fault)).toList(),
                empty());
        return true;
    }
}
