package hunt.execution;

import cluster.Node;
import deploy.Deployment;
import fault.kinds.FaultKind;
import fault.kinds.Trait;
import hunt.ActionNames;
import hunt.Target;
import hunt.coverage.Coverage;
import hunt.signals.DiskExcuse;
import hunt.signals.SignalCheck;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import kit.Case;
import workload.LeanClients;
import workload.LoadShape;

/** The faults, actions and clients of one cluster, with the state that follows from them. */
public final class ClusterControl implements Injector.Listener, AutoCloseable {
    public final Target target;
    final Deployment deployment;
    public final Coverage coverage;
    final Leadership leadership;
    final Recoveries recoveries;
    public final Injector injector;
    final ActionRunner actions;
    final EventLog events = new EventLog();
    final Wakeup wakeup = new Wakeup();
    /** Present during the steps of a lean round. */
    Optional<Placement> placement = Optional.empty();
    /** The clients of the current round, if its workloads run on a runner. */
    public Optional<LeanClients> clients = Optional.empty();
    /** Whether a node is held at an event, so that nothing may delay the next step. */
    boolean atEvent;
    /** Whether clients hold their writes back. */
    volatile boolean idle;
    /** Whether nothing may be sent to the cluster, not even a read. Only a wait for a leader polls the status. */
    volatile boolean silent;

    public volatile Optional<SignalCheck> signals = Optional.empty();

    private final AtomicInteger memberChanges = new AtomicInteger();
    private final AtomicReference<Trace> trace = new AtomicReference<>(new Trace());

    ClusterControl(Case c, Target target, Coverage coverage) {
        this.target = target;
        this.coverage = coverage;
        deployment = target.deployment();
        leadership = new Leadership(deployment.ids(), coverage.leaderChanges, events);
        recoveries = new Recoveries(leadership, coverage.requests);
        injector = new Injector(c, deployment, coverage, this::state, this, events);
        actions = new ActionRunner(c, target, coverage, leadership, this::actionSucceeded, events);
        if (target.hasLeader()) leadership.follow(target, () -> silent, wakeup::signal);
    }

    /** Makes the next round a lean one. Its clients have yet to start. */
    public void placeTurnsOf(LeanClients clients, LoadShape load, boolean buildsBacklogs, long seed) {
        clients.enter(LeanClients.Mode.LIGHT);
        placement = Optional.of(new Placement(this, clients, load, buildsBacklogs, seed));
    }

    void stepsEnded() {
        releaseClients();
        placement.ifPresent(Placement::end);
        placement = Optional.empty();
        clients = Optional.empty();
    }

    private ClusterState state() {
        return new ClusterState(
                deployment.ids().size(),
                leadership.leader(),
                coverage.leaderChanges.get(),
                memberChanges.get(),
                coverage.requests.writes(),
                injector.disabled(),
                recoveries.starting(),
                recoveries.behind(),
                actions.running(),
                idle,
                silent,
                atEvent);
    }

    private void actionSucceeded(String name) {
        trace().actions.add(name);
        if (ActionNames.changesMembers(name)) memberChanges.incrementAndGet();
        // a member that a late request may remove can exit at any time, so it gets no faults
        if (target.actions().get(name).takesNodeOver() && !target.hasOpenRemoval()) injector.release();
    }

    @Override
    public void injecting(FaultKind kind, List<Integer> nodes, BooleanSupplier hit) {
        if (kind.has(Trait.EXCUSES_CRASH))
            signals.ifPresent(check -> check.diskIsAboutToFail(nodes.getFirst(), DiskExcuse.of(kind), hit));
    }

    @Override
    public void undone(FaultKind kind, List<Integer> nodes) {
        if (kind.has(Trait.EXCUSES_CRASH)) signals.ifPresent(check -> check.diskWorksAgain(nodes.getFirst()));
        if (kind.has(Trait.RESTARTS) && placement.isPresent()) nodes.forEach(leadership::forgetClaim);
        if (kind.has(Trait.DISABLES_NODE)) nodes.forEach(node -> recoveries.begin(node, kind.has(Trait.RESTARTS)));
    }

    @Override
    public void hit(Hit hit) {
        trace().hits.add(hit);
    }

    Trace trace() {
        return trace.get();
    }

    /** Returns what has happened since the last call. */
    Trace takeTrace() {
        return trace.getAndSet(new Trace());
    }

    void releaseClients() {
        idle = false;
        silent = false;
    }

    public static boolean failsOver(Target target) {
        return target.hasLeader() && target.deployment().ids().size() >= 3;
    }

    boolean hasMajority() {
        return 2 * injector.disabled().size() < deployment.ids().size();
    }

    boolean hasLeader() {
        return !injector.disabled().contains(leadership.leader());
    }

    public Optional<Integer> findLeader() {
        return target.hasLeader() ? leadership.find(target) : Optional.empty();
    }

    /** Whether no node is damaged or out of the cluster, apart from the active faults. */
    boolean hasAllMembers() {
        return injector.damaged().isEmpty() && !actions.holdsNodes() && !target.hasOpenRemoval();
    }

    boolean isWhole() {
        return injector.isHealed() && hasAllMembers();
    }

    void requireAlive() {
        deployment.processes().forEach(Node::requireAlive);
    }

    @Override
    public void close() {
        injector.close();
        leadership.close();
        actions.close();
    }
}
