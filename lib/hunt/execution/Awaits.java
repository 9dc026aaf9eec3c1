package hunt.execution;

import fault.BreakableNode;
import fault.kinds.FaultKind;
import fault.kinds.Trait;
import hunt.coverage.Pace;
import hunt.coverage.Requests;
import hunt.steps.FaultTraits;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import kit.WaitObserver;
import search.ScheduleStep;

/** The steps that wait for an event. None fails when its time is over. They also measure the failover time. */
final class Awaits {
    private static final Duration POLL = Duration.ofMillis(4);
    private static final Duration LEAN_POLL = Duration.ofMillis(10);
    private static final Duration EMBEDDED_POLL = Duration.ofMillis(1);
    /** The time that a crash point needs to be reached and to end its process. */
    private static final int CRASH_POINT_MS = 70;
    /** The time that a failpoint needs to be drawn, reached and held. */
    private static final long FAILPOINT_MS = 1000;

    private static final int UNSEEN_WRITE_MS = 10;
    /** In failover times. */
    private static final int LONGEST = 3;

    private final ClusterControl cluster;
    private final Injector injector;
    private final Requests requests;
    private final Pace pace;
    private final BooleanSupplier skipping;
    private boolean servedJustNow;
    /** Whether the last step began an outage whose length is a failover time. */
    private boolean outageBegan;

    Awaits(ClusterControl cluster, BooleanSupplier skipping) {
        this.cluster = cluster;
        this.skipping = skipping;
        injector = cluster.injector;
        requests = cluster.coverage.requests;
        pace = cluster.coverage.pace;
    }

    void take(ScheduleStep step) {
        switch (step.arguments().getLast()) {
            case "write" -> write();
            case "writes" -> writes(step.number(0));
            case "clients" -> backlog(step.number(0), step.number(3));
            case "actions" -> until(longestMs(), cluster.actions::areDone);
            case "failpoint" ->
                until(
                        Demand.WRITES_MEANWHILE,
                        FAILPOINT_MS + pace.failoverMs(),
                        () -> !injector.isArmed(Trait.NEEDS_PROBE));
            case "crash" -> crash();
            default -> cluster.leadership.urgently(() -> until(Demand.LEADER, longestMs(), cluster::hasLeader));
        }
    }

    void stepEnded(ScheduleStep step, Set<Integer> disabledBefore) {
        outageBegan = beganOutage(step, disabledBefore);
    }

    /** Without elections, a restart stands in for a failover. A leader that is stopped may hand over. */
    private boolean beganOutage(ScheduleStep step, Set<Integer> disabledBefore) {
        if (!ClusterControl.failsOver(cluster.target))
            return (cluster.target.isEmbedded() || !pace.isMeasured())
                    && !disabledBefore.isEmpty()
                    && injector.isHealed();
        int leader = cluster.leadership.leader();
        // an election may begin during a hold, so only the calibration counts, which has almost none
        boolean certain = injector.silences(leader) || (step.arguments().contains("failpoint") && !pace.isMeasured());
        return certain
                && disabledBefore.isEmpty()
                && injector.disabled().equals(Set.of(leader))
                && injector.soleKind().isPresent()
                && cluster.recoveries.behind().isEmpty()
                && cluster.actions.areDone()
                && !step.name().equals("stop");
    }

    /** Returns whether a write was acknowledged. */
    boolean write() {
        cluster.releaseClients();
        long from = System.nanoTime();
        Optional<FaultKind> cause = injector.soleKind().filter(_ -> outageBegan);
        boolean patient =
                injector.isHealed() || cause.filter(pace::takeFirstTurn).isPresent();
        servedJustNow =
                until(Demand.WRITE, patient ? cluster.target.longestOutage().toMillis() : longestMs(), () -> {
                    WaitObserver.poll("a write is acknowledged");
                    return servesSince(from) && !isFailoverDue();
                });
        long millis = (System.nanoTime() - from) / 1_000_000;
        if (servedJustNow && cause.isPresent()) pace.addFailover(cause.get(), millis);
        else if (outageBegan && (servedJustNow || !pace.isMeasured())) pace.add(millis);
        if (patient && !servedJustNow && hasMissedFailover()) cluster.coverage.missedFailovers.incrementAndGet();
        outageBegan = false;
        return servedJustNow;
    }

    /** A store with a fixed primary has no terms. */
    private boolean hasMissedFailover() {
        return cluster.target.needsOnlyMajority() && cluster.leadership.hasTerms() && isFailoverDue() && !isSkipping();
    }

    /** The status polls may lag behind a write. */
    void currentLeader() {
        if (servedJustNow && cluster.target.hasLeader())
            until(Demand.LEADER, pace.failoverMs() / 4, cluster::hasLeader);
        servedJustNow = false;
    }

    /** A cut-off leader that wrongly acknowledges writes loses them only if its fault outlasts the election. */
    private boolean isFailoverDue() {
        return cluster.target.hasLeader() && cluster.hasMajority() && injector.silences(cluster.leadership.leader());
    }

    /** A user's workload need not record its requests. */
    private boolean servesSince(long nanos) {
        if (cluster.target.showsWrites() && (!requests.isEmpty() || cluster.placement.isPresent()))
            return requests.wasServedSince(nanos);
        return injector.isHealed() && cluster.deployment.nodes().stream().allMatch(BreakableNode::isReady);
    }

    private void writes(int count) {
        cluster.releaseClients();
        long wanted = requests.writes() + count;
        cluster.placement.ifPresent(it -> it.aimAtWrites(wanted));
        long limitMs = cluster.target.showsWrites() ? longestMs() : (long) count * UNSEEN_WRITE_MS;
        until(Demand.MANY_WRITES, limitMs, () -> requests.writes() >= wanted);
    }

    private void backlog(int count, int clients) {
        cluster.releaseClients();
        Backlog.of(cluster, count, clients)
                .ifPresentOrElse(backlog -> until(longestMs(), backlog::advance), () -> writes(count));
    }

    /** Once the majority is gone, the other nodes have nothing more to write. */
    private void crash() {
        long limitMs = pace.measuredMs() * 3 / 2 + CRASH_POINT_MS;
        if (cluster.target.isEmbedded() || !injector.isArmed(FaultTraits::isCrashPoint))
            until(
                    Demand.WRITES_MEANWHILE,
                    limitMs,
                    () -> !cluster.deployment.nodes().stream().allMatch(BreakableNode::runs));
        else
            until(
                    Demand.WRITES_MEANWHILE,
                    limitMs + FAILPOINT_MS / 2,
                    () -> !injector.isArmed(FaultTraits::isCrashPoint) || !cluster.hasMajority());
    }

    /** Returns false if a cluster without faults fails to serve or to catch up, and so looks stalled. */
    boolean catchUp() {
        if (!injector.isHealed() || !injector.damaged().isEmpty()) return true;
        BooleanSupplier done = () ->
                !cluster.actions.holdsNodes() && cluster.recoveries.behind().isEmpty();
        return write()
                && cluster.leadership.urgently(() ->
                        until(Demand.CATCH_UP, cluster.target.longestOutage().toMillis(), done));
    }

    /** Without a majority there is little to wait for. */
    private long longestMs() {
        Pace now = injector.soleKind().map(pace::after).orElse(pace);
        return cluster.hasMajority()
                ? Math.max((long) LONGEST * now.failoverMs(), now.measuredMs() * 3 / 2)
                : pace.failoverMs() / 3;
    }

    /** Whether the round skips to its heal, as it does once its clients have stopped. */
    boolean isSkipping() {
        return skipping.getAsBoolean();
    }

    boolean until(long limitMs, BooleanSupplier condition) {
        return until(Demand.TRICKLE, limitMs, condition);
    }

    boolean until(Demand demand, long limitMs, BooleanSupplier condition) {
        long end = System.nanoTime() + limitMs * 1_000_000;
        cluster.placement.ifPresent(it -> it.waitBegins(demand));
        boolean holds = condition.getAsBoolean();
        while (!holds && System.nanoTime() < end && !skipping.getAsBoolean()) {
            injector.followArmed();
            cluster.wakeup.await(Math.min(advance(demand), end - System.nanoTime()));
            cluster.requireAlive();
            holds = condition.getAsBoolean();
        }
        cluster.placement.ifPresent(Placement::waitEnds);
        return holds;
    }

    /** Returns the nanoseconds until the next look. Armed faults and actions do not signal their end. */
    private long advance(Demand demand) {
        if (cluster.placement.isEmpty()) return (cluster.target.isEmbedded() ? EMBEDDED_POLL : POLL).toNanos();
        long dueNanos = cluster.placement.orElseThrow().advance(demand);
        return demand == Demand.WRITES_MEANWHILE || !cluster.actions.areDone() ? LEAN_POLL.toNanos() : dueNanos;
    }
}
