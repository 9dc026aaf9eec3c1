package systems.kv;

import cluster.Wait.Seen;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import systems.quorum.LinkFaults;
import systems.quorum.NodeView;

/** When a cluster is ready (docs/contracts/key-value.md); partial answers never count. */
record Readiness(KvCluster cluster, Driver driver) {
    Seen<Boolean> allServe() {
        List<Integer> silent = cluster.config().ids().stream().filter(id -> !driver.serves(id)).toList();
        return silent.isEmpty() ? Seen.done(true) : Seen.notYet("nodes " + silent + " do not serve");
    }

    /** All of these name one leader, which is one of them and claims. */
    Seen<Integer> agreement(Set<Integer> among) {
        if (among.isEmpty()) return Seen.notYet("no node runs");
        List<Status> seen = among.stream().map(driver::status).toList();
        var views = seen.stream().map(Status::view).toList();
        return NodeView.agreed(views).map(Seen::done).orElse(Seen.notYet(seen.toString()));
    }

    /** What the leader on which these agree has applied. One that just died may be named still. */
    private Seen<Long> appliedByLeader() {
        Seen<Integer> leader = agreement(cluster.living());
        if (leader.value().isEmpty()) return Seen.notYet(leader.words());
        Status s = driver.status(leader.value().get());
        return s.applied().isPresent() ? Seen.done(s.applied().getAsLong()) : Seen.notYet(s.toString());
    }

    /** A probe whether the node has applied as much as the leader has now. */
    Callable<Seen<Boolean>> applies(int id) {
        long wanted = cluster.within("leader-in-time", cluster.bounds().failover(), this::appliedByLeader);
        return () -> {
            long applied = cluster.node(id).status().applied().orElse(-1);
            return Seen.when(applied >= wanted, "node " + id + " has applied " + applied + " of " + wanted);
        };
    }

    /** Writes a value, and returns a probe whether the node holds it: for nodes that do not tell what they applied. */
    Callable<Seen<Boolean>> holdsAWrite(int id) {
        String key = cluster.probeKey("caught-up");
        String value = "at " + System.nanoTime();
        cluster.within("write-in-time", cluster.bounds().failover(), () -> cluster.client().set(key, value).seen());
        return () -> {
            String held = cluster.node(id).held(key).said();
            return Seen.when(held.equals(Answer.value(value)), "node " + id + " holds " + held);
        };
    }

    /** The leader lists exactly these, and no change is in progress. */
    Seen<Boolean> members(Set<Integer> voters, Set<Integer> learners) {
        for (int id : cluster.living()) {
            Status s = driver.status(id);
            if (s.view().isLeader()) return lists(s, voters, learners) ? Seen.done(true) : Seen.notYet(s.toString());
        }
        return Seen.notYet("no node claims to lead");
    }

    private static boolean lists(Status s, Set<Integer> voters, Set<Integer> learners) { return s.voters().equals(voters) && s.learners().equals(learners) && !s.changing(); }

    Seen<Integer> ready(Set<Integer> voters) {
        Seen<Integer> leader = driver.hasSingleLeader() ? agreement(voters) : Seen.done(Collections.min(voters));
        if (leader.value().isEmpty()) return leader;
        for (int id : voters) {
            if (!driver.serves(id)) return Seen.notYet("node " + id + " does not serve");
            Status s = driver.status(id);
            if (!lists(s, voters, Set.of())) return Seen.notYet(s.toString());
        }
        KvClient client = cluster.clientFrom(leader.value().get());
        String key = cluster.probeKey("ready");
        Answer written = client.set(key, client + "/" + System.nanoTime());
        if (!written.acked()) return Seen.notYet("a write: " + written);
        Answer read = client.get(key);
        // any value will do: a server whose reads lag would never be ready, and the history tells what is wrong
        return read.value().isPresent() ? leader : Seen.notYet("a read of what was written: " + read);
    }

    /** Links that should hold a connection between leader and follower, and do not. */
    String idleLinks() {
        if (!driver.hasSingleLeader()) {
            driver.links().requiringTraffic(); // nobody knows who has to talk to whom, so each fault watches
            return "";
        }
        Set<Integer> claiming = cluster.leaders();
        if (claiming.size() != 1) return claiming + " claim to lead";
        int leader = claiming.iterator().next();
        Set<Integer> living = cluster.living();
        return cluster.node(leader).status().voters().stream().filter(id -> id != leader && living.contains(id)).map(id -> driver.feed(leader, id)).filter(link -> driver.links().connections(link) == 0)
            .map(link -> link + LinkFaults.NO_CONNECTION).collect(Collectors.joining(", "));
    }
}
