package systems.kv;

import static org.hamcrest.Matchers.is;

import cluster.Wait.Seen;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import kit.Case;
import kit.SetupError;
import systems.quorum.Waiting;

/** Who belongs to a cluster: how nodes become one, and who the leader says they are (docs/contracts/key-value.md#joining). */
public final class Members {
    private final Case c;
    private final Driver driver;
    private final KvCluster cluster;
    private final Readiness readiness;
    private final Waiting waiting;
    private final int first;
    private final Set<Integer> removed = new TreeSet<>();
    private boolean startFailed;

    Members(Case c, Driver driver, KvCluster cluster, Readiness readiness, Waiting waiting) {
        this.c = c;
        this.driver = driver;
        this.cluster = cluster;
        this.readiness = readiness;
        this.waiting = waiting;
        first = cluster.config().ids().getFirst();
    }

    /** Makes a cluster of nodes that run, and waits until it is ready; one that does not come up is no finding of a case about something else. */
    public void found() {
        try {
            found(waiting::setUp);
        } catch (SetupError e) {
            startFailed = true; // told by the error itself
            throw e;
        }
    }

    /** As {@link #found}, for a case about it: a bound that is missed is a failed check. */
    public void foundInTime() { found(waiting::within); }

    /** A wait with a bound: one that judges the cluster, or one that only prepares. */
    private interface Patience { <T> T until(String id, Duration bound, Callable<Seen<T>> probe); }

    private void found(Patience patience) {
        Bounds bounds = cluster.bounds();
        patience.until("health-in-time", bounds.health(), readiness::allServe);
        if (!driver.foundsItself()) {
            initialize();
            Set<Integer> others = cluster.others(first);
            if (!cluster.has(Capability.AUTO_JOIN)) others.forEach(id -> cluster.client().addLearner(id));
            patience.until("joined-in-time", bounds.joined(), () -> readiness.members(Set.of(first), others));
            patience.until("promoted-in-time", bounds.promoted(), () -> cluster.clientFrom(first).changeMembership(cluster.ids()).seen()); // whoever has just joined may not know yet who belongs to it
        }
        patience.until("ready-in-time", bounds.ready(), () -> readiness.ready(cluster.ids()));
    }

    boolean startFailed() { return startFailed; }

    /** Waits until every founding node says that it serves. */
    public void awaitHealth() { waiting.within("health-in-time", cluster.bounds().health(), readiness::allServe); }

    /** Asks the first node to make a cluster of itself; never another one. */
    public void initialize() {
        Answer said = cluster.node(first).client().within(cluster.bounds().findLeader()).initialize();
        c.require("cluster.initialized", gotThroughBefore(said) ? Answer.ACKED : said.said(), is(Answer.ACKED));
    }

    /** A request may arrive twice, by the hand of whatever is in between: the second one is refused, and the node leads a cluster of itself. */
    private boolean gotThroughBefore(Answer said) { return said.kind() == Answer.Kind.REJECTED && said.said().contains("already initialized") && cluster.node(first).status().voters().contains(first); }

    /** Waits until the leader lists exactly these. */
    public void await(Duration bound, Set<Integer> voters, Set<Integer> learners) { waiting.within("members-in-time", bound, () -> readiness.members(voters, learners)); }

    /** Waits until the leader lists one of these sets of voters, without a change in progress. Returns it. */
    public Set<Integer> awaitOneOf(Duration bound, Collection<Set<Integer>> wanted) {
        return waiting.within("voters-in-time", bound, () -> {
            Set<Integer> claiming = cluster.leaders();
            if (claiming.size() != 1) return Seen.notYet(claiming + " claim to lead");
            Status s = cluster.node(claiming.iterator().next()).status();
            return wanted.contains(s.voters()) && !s.changing() ? Seen.done(s.voters()) : Seen.notYet(s.toString());
        });
    }

    /** Starts a later node, by way of a member that makes it a learner, or a voter where there are none, and waits until the leader lists it. */
    public void bringIn(int id) { bringIn(id, () -> {}); }

    /** As {@link #bringIn(int)}, with a step just before the node's start. It is announced by then, unless it must run for that. */
    public void bringIn(int id, Runnable meanwhile) {
        int leader = cluster.waitForLeader(cluster.bounds().failover());
        Status before = cluster.node(leader).status();
        if (driver.reconfiguration().filter(Reconfiguration::addsRunningMembers).isPresent()) {
            meanwhile.run();
            leader = cluster.waitForLeader(cluster.bounds().failover()); // the step may have killed it
            cluster.node(id).launch();
            announce(id, leader);
            cluster.node(id).awaitReady(); // it need not answer before it is a member
        } else {
            announce(id, leader);
            meanwhile.run();
            cluster.node(id).restart();
        }
        if (!driver.foundsItself() && !cluster.has(Capability.AUTO_JOIN)) cluster.client().addLearner(id);
        Set<Integer> voters = new TreeSet<>(before.voters());
        Set<Integer> learners = new TreeSet<>(before.learners());
        (cluster.has(Capability.LEARNER) ? learners : voters).add(id);
        await(cluster.bounds().joined(), voters, learners);
    }

    private void announce(int id, int via) {
        waiting.setUp("member-added-in-time", Duration.ofSeconds(30), () -> driver.announce(id, via).seen());
    }

    /** Founding nodes that have left. */
    Set<Integer> removed() { return Set.copyOf(removed); }

    /** A voter leaves, and its process ends: the same request again does no harm, so that it is made until it is acknowledged. */
    void remove(int id) {
        removed.add(id);
        Set<Integer> rest = rest();
        waiting.within("removed-in-time", cluster.bounds().failover(), () -> cluster.clientAmong(rest).changeMembership(rest).seen());
        cluster.node(id).retire();
    }

    /** One that has left is started with what it has, learns, and votes again. */
    void promote(int id) {
        Set<Integer> rest = rest();
        cluster.node(id).process().start();
        cluster.node(id).awaitReady();
        waiting.within("joined-in-time", cluster.bounds().joined(), () -> cluster.clientAmong(rest).addLearner(id).seen());
        removed.remove(id);
        waiting.within("promoted-in-time", cluster.bounds().promoted(), () -> cluster.clientAmong(rest).changeMembership(rest()).seen());
    }

    private Set<Integer> rest() { return cluster.others(removed.toArray(Integer[]::new)); }
}
