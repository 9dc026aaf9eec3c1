package hunt;

import static org.hamcrest.Matchers.is;

import deploy.Deployment;
import driver.Told;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import kit.Case;

/** A model of a replicated store on a {@link MemoryCluster}. Any majority of running nodes elects a leader and writes. */
public final class FakeReplicas implements Target {
    public enum Defect {
        NONE,
        STAYS_BEHIND,
        NEEDS_ALL_NODES,
        ACTION_STAYS_BUSY,
        ACTION_WORKS_ONCE,
        ACTION_NEEDS_LEADER
    }

    private final Case c;
    private final Deployment deployment;
    private final Defect defect;
    private final Set<Integer> wasDown = new HashSet<>();
    private final Set<Integer> compacted = new HashSet<>();
    private final Map<String, AdminAction> actions = new TreeMap<>();
    private int leader = 1;
    private int term;
    private long applied;
    private int electionTicks;
    private int leaderlessTicks;

    public FakeReplicas(Case c, int nodes, Defect defect) {
        this.c = c;
        this.defect = defect;
        deployment = MemoryCluster.start(c, nodes);
        actions.put("compact", (node, _) -> compact(node));
    }

    /** An election then outlasts so many attempts to write. An instant one may end before the kill has returned. */
    public FakeReplicas electingAfter(int ticks) {
        electionTicks = ticks;
        return this;
    }

    /** Adds the action {@code transfer-leader}. The list gets whether each request went to the current leader. */
    public FakeReplicas transferring(List<Boolean> reachedLeader) {
        actions.put(
                "transfer-leader",
                AdminAction.transfer(deployment.ids(), (to, from) -> reachedLeader.add(transfer(from, to))));
        return this;
    }

    private synchronized boolean transfer(int from, int to) {
        if (from != leader) return false;
        leader = to;
        term++;
        return true;
    }

    public static Case.Body hunt(Defect defect) {
        return c -> Hunt.run(c, _ -> new FakeReplicas(c, 3, defect));
    }

    @Override
    public void run(Round round) {
        try (var writer = Executors.newSingleThreadScheduledExecutor()) {
            var _ = writer.scheduleAtFixedRate(
                    () -> round.count("write", true, System.nanoTime(), write()), 0, 2, TimeUnit.MILLISECONDS);
            round.applyFaults();
        }
        c.check("it.holds", 1, is(1));
    }

    private synchronized boolean write() {
        List<Integer> all = deployment.ids();
        List<Integer> up = all.stream().filter(id -> deployment.node(id).runs()).toList();
        all.stream().filter(id -> !up.contains(id)).forEach(wasDown::add);
        if (up.size() <= (defect == Defect.NEEDS_ALL_NODES ? all.size() - 1 : all.size() / 2)) return false;
        if (!up.contains(leader)) {
            if (leaderlessTicks++ < electionTicks) return false;
            leaderlessTicks = 0;
            leader = up.getFirst();
            term++;
        }
        applied++;
        return true;
    }

    @Override
    public synchronized Told status(int node) throws IOException {
        if (!deployment.node(node).runs()) throw new IOException("refused");
        return Told.leader(leader)
                .inTerm(term)
                .applied(defect == Defect.STAYS_BEHIND && wasDown.contains(node) ? 0 : applied);
    }

    private synchronized void compact(int node) throws IOException {
        if (defect == Defect.ACTION_STAYS_BUSY && node == leader && !wasDown.isEmpty()) throw new IOException("busy");
        if (defect == Defect.ACTION_WORKS_ONCE && !compacted.add(node)) throw new IOException("done already");
        if (defect == Defect.ACTION_NEEDS_LEADER && node != leader) throw new IOException("not the leader");
    }

    @Override
    public Map<String, AdminAction> actions() {
        return actions;
    }

    @Override
    public Deployment deployment() {
        return deployment;
    }

    @Override
    public boolean hasLeader() {
        return true;
    }

    @Override
    public boolean needsOnlyMajority() {
        return true;
    }

    @Override
    public Duration longestOutage() {
        return Duration.ofSeconds(2);
    }

    @Override
    public Duration longestRecovery() {
        return Duration.ofSeconds(2);
    }
}
