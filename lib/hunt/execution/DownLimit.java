package hunt.execution;

import cluster.Cluster;
import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Deployment;
import driver.FaultModel;
import fault.BreakableNode;
import fault.kinds.FaultKind;
import fault.kinds.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kit.Patience;

/** Keeps the faults of one cluster within {@link FaultModel#atMostDown}. */
final class DownLimit {
    private static final Duration RESTORE_LIMIT = Duration.ofSeconds(60);

    private final Deployment deployment;
    private final Duration restoreLimit;
    /** The nodes that were down since copies were last known to be restored. */
    private final Set<Integer> degraded = new HashSet<>();

    private int turn;

    DownLimit(Deployment deployment, double timeScale) {
        this.deployment = deployment;
        restoreLimit = Duration.ofMillis((long) (RESTORE_LIMIT.toMillis() * timeScale));
    }

    /** A partial partition and a held thread count, too, since a cluster may evict the node. */
    static boolean counts(FaultKind kind) {
        return kind.has(Trait.DISABLES_NODE)
                || kind.has(Trait.NEEDS_PROBE)
                || kind.has(Trait.ON_THREADS)
                || kind.has(Trait.PARTITIONS);
    }

    private FaultModel.Redundancy redundancy() {
        return deployment.faultModel().redundancy();
    }

    boolean fits(List<Integer> nodes) {
        return Stream.concat(degraded.stream(), nodes.stream()).distinct().count()
                <= redundancy().maxDown();
    }

    /** Returns those of the nodes that may go down now. If not all may, they take turns. */
    List<Integer> admit(List<Integer> wanted) {
        if (redundancy().maxDown() >= deployment.ids().size()) return wanted;
        List<Integer> order = new ArrayList<>(wanted);
        Collections.rotate(order, turn--);
        for (int node : order) if (fits(List.of(node))) degraded.add(node);
        return wanted.stream().filter(degraded::contains).toList();
    }

    boolean isDegraded() {
        return !degraded.isEmpty();
    }

    /** For a cluster without faults whose nodes are ready. */
    void awaitCopies() {
        var nodes = new Cluster(
                deployment.nodes().stream().map(BreakableNode::process).toList());
        Duration restoreTime = redundancy().restoreTime();
        var settling = Patience.of(restoreTime);
        Wait.until("all copies are restored", restoreLimit.plus(restoreTime), nodes, () -> {
            if (!settling.isOver()) return Seen.notYet("the time of the fault model has not passed");
            for (var node : nodes.nodes())
                if (!redundancy().check().isRestored(node.address())) return Seen.notYet(node + " says no");
            return Seen.done(true);
        });
        degraded.clear();
    }
}
