package driver;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.UsageError;

/**
 * The faults under which a server keeps its guarantees, by their names in docs/reference/faults.md. A hunt draws only
 * these.
 *
 * <pre>
 * syncsEachWrite ? FaultModel.STANDARD.with("fail-fsync") : FaultModel.STANDARD.withoutPowerLoss()
 * </pre>
 *
 * @param standard whether it begins with the standard faults
 * @param added faults beyond the standard ones
 * @param removed standard faults that the server does not promise to survive
 * @param redundancy how many nodes it can lose
 */
public record FaultModel(boolean standard, Set<String> added, Set<String> removed, Redundancy redundancy) {
    /** Crashes, pauses, network faults, power loss and slow disks. */
    public static final FaultModel STANDARD = new FaultModel(true, Set.of(), Set.of());

    /** For asynchronous replication, which may lose writes in any failover: only faults that cause none. */
    public static final FaultModel NO_FAILOVER =
            new FaultModel(false, Set.of("latency", "slow-disk", "compact"), Set.of());

    /** For each fault, the simpler one that is a part of it. */
    private static final Map<String, String> PARTS = Map.of(
            "power-loss", "kill",
            "power-loss-at", "power-loss",
            "torn-write", "power-loss",
            "upgrade", "stop",
            "cut-between", "cut",
            "cut-one-way", "cut",
            "stall-disk", "slow-disk");

    /** The limit of {@link #atMostDown}, and the conditions of {@link #restoredAfter} and {@link #restoredWhen}. */
    public record Redundancy(int maxDown, Duration restoreTime, RestoreCheck check) {
        private static final Redundancy UNLIMITED = new Redundancy(Integer.MAX_VALUE, Duration.ZERO, _ -> true);
    }

    /** Whether the node at this client address says that all copies are restored. An exception means not yet. */
    @FunctionalInterface
    public interface RestoreCheck {
        boolean isRestored(String address) throws Exception;
    }

    /** A model in which all nodes may be down at once. */
    public FaultModel(boolean standard, Set<String> added, Set<String> removed) {
        this(standard, added, removed, Redundancy.UNLIMITED);
    }

    /** For a server that relies on copies in memory: no further node fails until those of so many are restored. */
    public FaultModel atMostDown(int nodes) {
        if (nodes < 1) throw new UsageError("the limit of nodes that are down must be at least 1, not " + nodes);
        return withRedundancy(new Redundancy(nodes, redundancy.restoreTime, redundancy.check));
    }

    /** With {@link #atMostDown}: copies count as restored only so long after all nodes are ready again. */
    public FaultModel restoredAfter(Duration time) {
        return withRedundancy(new Redundancy(redundancy.maxDown, time, redundancy.check));
    }

    /** With {@link #atMostDown}: copies count as restored only when each node says so. */
    public FaultModel restoredWhen(RestoreCheck check) {
        return withRedundancy(new Redundancy(redundancy.maxDown, redundancy.restoreTime, check));
    }

    private FaultModel withRedundancy(Redundancy changed) {
        return new FaultModel(standard, added, removed, changed);
    }

    public FaultModel with(String... faults) {
        return new FaultModel(standard, union(added, faults), removed, redundancy);
    }

    /** Also excludes the faults that contain these, as a power loss contains a kill, unless {@link #with} adds them. */
    public FaultModel without(String... faults) {
        return new FaultModel(standard, added, union(removed, faults), redundancy);
    }

    /** For a server that acknowledges writes before it has fsynced them. */
    public FaultModel withoutPowerLoss() {
        return without("power-loss", "power-loss-at", "torn-write", "power-off-at");
    }

    public FaultModel withoutNetworkFaults() {
        return without("cut", "blackhole", "cut-between", "cut-one-way", "latency", "throttle");
    }

    /** Whether it has this fault, given whether that is a standard one. */
    public boolean includes(String fault, boolean isStandard) {
        if (added.contains(fault)) return !removed.contains(fault);
        return standard
                && isStandard
                && Stream.iterate(fault, Objects::nonNull, PARTS::get).noneMatch(removed::contains);
    }

    private static Set<String> union(Set<String> some, String... more) {
        return Stream.concat(some.stream(), Stream.of(more)).collect(Collectors.toUnmodifiableSet());
    }
}
