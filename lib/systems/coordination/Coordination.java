package systems.coordination;

import driver.CoordinationServer;
import driver.CoordinationServer.Feature;
import hunt.Counterexamples;
import hunt.Target;
import java.time.Duration;
import java.util.List;
import kit.Case;
import kit.Processors;
import systems.own.DrivenCluster;
import workload.Anomalies;

/**
 * A running coordination service, its clients, and the judge of what they were granted
 * (docs/systems/coordination.md).
 */
public final class Coordination extends DrivenCluster<CoordinationServer, Participant> {
    private static final Duration LONG_LEASE = Duration.ofMinutes(10);
    final Grants grants = new Grants();

    private Coordination(Case c, List<Enum<?>> needs) {
        super(c, new ThisSystem(), Feature.SYNCS, needs);
    }

    /** Starts the cluster, or skips the case where the server lacks a feature or a {@link Need}. */
    public static Coordination start(Case c, Enum<?>... needs) {
        var cluster = new Coordination(c, List.of(needs));
        cluster.start(client -> client.tryLock("trial-" + client.name()));
        return cluster;
    }

    /** Starts the next cluster of a hunt. */
    public static Target huntTarget(Case c, Target.Setup setup) {
        Coordination cluster = start(c, needsOf(setup));
        return cluster.inRounds((_, load) -> new LockWorkload(cluster, load), () -> {});
    }

    /** The lease is 4 s, and up to 12 s on a busy machine, where a healthy client could miss its renewals. */
    @Override
    protected Participant open(int node) {
        long lease = Math.min(
                Processors.stretched(seconds(4)).toSeconds(), seconds(12).toSeconds());
        return new Participant(this, node, server, Duration.ofSeconds(Math.max(4, lease)), grants);
    }

    /** A client whose lease outlasts the case, so that no fault excuses the loss of what it holds. */
    public Participant lastingClient() {
        return atAnyNode(node -> new Participant(this, node, server, LONG_LEASE, grants));
    }

    /** The time in which others must see that something was given up, or that its lease has run out. */
    public Duration noticeBound() {
        return seconds(15);
    }

    /** Whether a new client is refused this lock. */
    public boolean isHeld(String lock) {
        return patiently(rival -> !rival.tryLock(lock));
    }

    /** The candidates that say twice in turn that they lead: one round could see both ends of a hand-over. */
    public List<Participant> leaders(String election, List<Participant> candidates) {
        List<Participant> first =
                candidates.stream().filter(one -> one.leads(election)).toList();
        return first.stream().filter(one -> one.leads(election)).toList();
    }

    /** Starts clients at all nodes that compete for a lock, and for permits and ids where the server has them. */
    public void work() {
        new LockWorkload(this, steadyLoad()).clients().forEach(this::startWork);
        carriesOn();
    }

    /** Stops the work, and judges all that clients were granted. */
    public void judge() {
        c.step("the clients finish their work", this::finishWork);
        new LockWorkload(this, steadyLoad()).checkGrants(c, true);
    }

    public void judgeTokens() {
        step(
                Feature.FENCING_TOKENS,
                "fencing tokens are compared",
                () -> Counterexamples.checkNone(
                        c,
                        "history.tokens-grow",
                        grants.tokenCount(),
                        Anomalies.each("tokens", grants.fallingTokens()),
                        "tokens that grow with each grant"));
    }

    /** A client at this node, with this lease. */
    public Participant clientAt(int node, Duration lease) {
        return atAnyNode(_ -> new Participant(this, node, server, lease, grants));
    }
}
