package hunt.execution;

import cluster.Wait;
import cluster.Wait.Seen;
import fault.kinds.Trait;
import hunt.Target;
import hunt.coverage.Requests;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import kit.Case;
import kit.SetupError;

/**
 * Checks that a cluster makes progress without a restart (docs/reference/liveness.md). An expectation does nothing
 * where the cluster owes nothing, so that a shrunk schedule cannot fail by having lost its heal. It returns whether it
 * was tested.
 */
public record Liveness(Case c, ClusterControl cluster, Awaits awaits) {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration RETRY = Duration.ofMillis(200);

    private static final Duration STATUS = Duration.ofSeconds(1);

    boolean expectWrite() {
        Requests requests = cluster.coverage.requests;
        boolean cleanly =
                cluster.injector.soleKind().filter(Trait.SILENCES_NODE).isPresent();
        if (!cleanly || !cluster.hasMajority() || !cluster.hasAllMembers() || requests.isEmpty()) return false;
        if (!cluster.target.showsWrites()) return false;
        long since = System.nanoTime();
        awaits.write();
        await(
                "cluster.majority-serves-in-time",
                "a write is acknowledged without the nodes " + cluster.injector.disabled(),
                POLL,
                () -> {
                    if (requests.wasServedSince(since) || awaits.isSkipping()) return Seen.done(true);
                    cluster.placement.ifPresent(it -> it.advance(Demand.WRITE));
                    return Seen.notYet("none");
                });
        return requests.wasServedSince(since);
    }

    /** Runs the action on one node after the other. Where it has not worked before, that only shows whether it does. */
    boolean expectAction(String action) {
        ActionRunner actions = cluster.actions;
        if (!cluster.isWhole() || !awaits.until(ActionRunner.LONGEST.toMillis(), actions::areDone)) return false;
        boolean tested = false;
        for (int node : cluster.deployment.ids()) {
            var task = new ActionRunner.Task(action, node);
            if (!prepareAction()) break;
            if (actions.isKnownToWork(task)) {
                int before = actions.successes(task);
                await("cluster.action-works-in-time", task + " works again", RETRY, () -> retry(task));
                tested |= actions.successes(task) > before;
            } else if (actions.attempt(task).isEmpty() && !actions.isRepeatable(action) && prepareAction()) {
                var _ = actions.attempt(task);
            }
        }
        return tested;
    }

    /** A compaction needs new data. A transfer needs the current leader, which the last one has just changed. */
    private boolean prepareAction() {
        if (!awaits.write()) return false;
        if (!cluster.target.hasLeader()) return true;
        Leadership leadership = cluster.leadership;
        List<Integer> nodes =
                cluster.deployment.ids().stream().filter(leadership::answers).toList();
        long since = System.nanoTime();
        nodes.forEach(leadership::request);
        awaits.until(STATUS.toMillis(), () -> nodes.stream().allMatch(id -> leadership.hasAnsweredSince(id, since)));
        return true;
    }

    /** The node's role may have changed since the first attempt. */
    private Seen<Boolean> retry(ActionRunner.Task task) {
        cluster.placement.ifPresent(it -> it.advance(Demand.WRITE));
        Optional<String> failure = cluster.actions.attempt(task);
        return Seen.when(
                failure.isEmpty() || !cluster.actions.isKnownToWork(task) || awaits.isSkipping(), failure.orElse(""));
    }

    /** Each node that reports its progress must reach that of the leader. */
    void expectCatchUp() {
        if (!cluster.target.hasLeader() || !cluster.isWhole()) return;
        int leader = cluster.leadership.leader();
        if (cluster.leadership.applied(leader).isEmpty()) return;
        long since = System.nanoTime();
        if (!cluster.leadership.urgently(
                () -> awaits.until(STATUS.toMillis(), () -> cluster.leadership.hasAnsweredSince(leader, since))))
            return;
        var goal = new AtomicLong(cluster.leadership.applied(leader).orElseThrow());
        for (int node : cluster.deployment.ids()) {
            if (node == leader
                    || cluster.leadership.applied(node).isEmpty()
                    || !cluster.deployment.node(node).runs()) continue;
            await("cluster.catches-up-in-time", "node " + node + " catches up", POLL, () -> {
                // asynchronous replication may lose what a former leader had
                cluster.leadership
                        .applied(cluster.leadership.leader())
                        .ifPresent(now -> goal.accumulateAndGet(now, Math::min));
                long applied = cluster.leadership.applied(node).orElseThrow();
                return Seen.when(
                        cluster.leadership.hasAnsweredSince(node, since) && applied >= goal.get(),
                        "it has applied " + applied + ", and the leader " + goal);
            });
            if (cluster.leadership.hasAdvanced()) cluster.coverage.requests.checked("members that caught up", 1);
        }
    }

    /** The round's watchdog ends the wait if a node exits. */
    private void await(String check, String condition, Duration period, Callable<Seen<Boolean>> probe) {
        Wait.Server blamed = message -> SetupError.ofServer(check, message, "");
        Wait.until(condition, recoveryLimit(c, cluster.target), period, blamed, probe);
    }

    public static Duration recoveryLimit(Case c, Target target) {
        return Duration.ofMillis(
                Math.round(target.longestRecovery().toMillis() * c.options().timeScale()));
    }
}
