package systems.kv;

import static kit.FailureKind.safety;
import static org.hamcrest.Matchers.empty;

import deploy.Deployment;
import driver.Told;
import history.LogHistory;
import history.LogRule;
import hunt.ActionNames;
import hunt.AdminAction;
import hunt.Round;
import hunt.Target;
import hunt.UnavailableAction;
import hunt.keys.KeyAccess;
import hunt.keys.KeyWorkload;
import hunt.keys.RevisionWorkloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import kit.simulated.Simulator;
import systems.quorum.LeaderSampler;
import workload.Workload;

/** A key-value cluster in a hunt. */
final class KvTarget implements Target {
    private final KvCluster cluster;
    private final Driver driver;
    private final LeaderSampler sampler;
    private final KvBackups backups;
    private final KeyAccess access;
    private final KeyWorkload keys;
    private final RevisionWorkloads revisions;
    private final Map<String, AdminAction> actions;
    private final Optional<VoterAgreement> voterAgreement;
    private final Optional<LateRemovals> lateRemovals;
    private final Map<Integer, OptionalInt> claimedTerms = new ConcurrentHashMap<>();
    private volatile boolean hasBegunMemberChange;
    private volatile Round currentRound;

    KvTarget(KvCluster cluster, Driver driver, LeaderSampler sampler, KvBackups backups) {
        this.backups = backups;
        this.cluster = cluster;
        this.driver = driver;
        this.sampler = sampler;
        List<Integer> nodes = List.copyOf(cluster.ids());
        access = driver.keyAccess();
        keys = new KeyWorkload(cluster.c, cluster.deployment(), nodes, access);
        revisions = new RevisionWorkloads(cluster.c, nodes, access);
        voterAgreement = driver.reconfiguration().map(voters -> new VoterAgreement(voters, nodes));
        lateRemovals = driver.reconfiguration().map(voters -> new LateRemovals(voters, LateRemovals.RETRANSMISSION));
        actions = new TreeMap<>(driver.actions());
        if (cluster.deployment().site().isLocal()) lateRemovals.ifPresent(this::addMemberChanges);
    }

    private void addMemberChanges(LateRemovals voters) {
        int nodes = cluster.ids().size();
        actions.put(ActionNames.REPLACE_MEMBER, UnavailableAction.below(3, nodes, replacement(voters, 1)));
        if (!cluster.deployment().faultModel().includes(ActionNames.REPLACE_MEMBER, true)) return;
        actions.putIfAbsent(ActionNames.RESIZE_CLUSTER, UnavailableAction.below(5, nodes, replacement(voters, 2)));
        var removal = new AbandonedRemoval(
                replacement(voters, 1), node -> voterAgreement.orElseThrow().awaitWithout(node, currentRound));
        actions.putIfAbsent(ActionNames.ABANDON_REMOVAL, UnavailableAction.below(3, nodes, removal));
    }

    private MemberReplacement replacement(LateRemovals voters, int count) {
        return new MemberReplacement(cluster, voters, count, () -> hasBegunMemberChange = true);
    }

    @Override
    public void run(Round round) throws Exception {
        currentRound = round;
        List<Workload> workloads = new ArrayList<>(List.of(keys.in(round)));
        workloads.addAll(revisions.in(round));
        backups.in(round, access).ifPresent(workloads::add);
        boolean hasFirstChange =
                !hasBegunMemberChange && round.faults().stream().anyMatch(ActionNames::changesMembers);
        if (hasFirstChange && voterAgreement.isPresent()) voterAgreement.get().countVoters();
        round.run(workloads);
        var leaders = new LogHistory(List.of(), List.of(), sampler.all(), Map.of(), Map.of(), Map.of(), Map.of());
        if (driver.tellsTerms() && round.damagedNodes().isEmpty())
            cluster.c.check("k23.one-leader-per-term", LogRule.R1.violations(leaders), safety(empty()));
        if (hasBegunMemberChange) voterAgreement.orElseThrow().check(round);
    }

    @Override
    public boolean hasOpenRemoval() {
        return lateRemovals.filter(LateRemovals::areOpen).isPresent();
    }

    @Override
    public void settleRemovals() {
        lateRemovals.ifPresent(removals -> removals.settle(node -> {
            if (voterAgreement.orElseThrow().hasShrunk()) {
                cluster.c.trail().note("a voter is missing, and a late request may have removed node " + node);
                replacement(removals, 1).replace(node);
            }
            cluster.node(node).process().mustRun();
        }));
    }

    @Override
    public Deployment deployment() {
        return cluster.deployment();
    }

    @Override
    public boolean hasLeader() {
        return driver.hasSingleLeader();
    }

    @Override
    public boolean needsOnlyMajority() {
        return hasLeader();
    }

    @Override
    public Told status(int node) {
        Told told = driver.glance(node);
        // the term of a glance need not belong to its leader, so a new claim gets a sample of its own
        if (Simulator.isInside()
                && told.leader().equals(OptionalInt.of(node))
                && !told.term().equals(claimedTerms.put(node, told.term()))) sampler.sampleOnRequest(node);
        return told;
    }

    @Override
    public Map<String, AdminAction> actions() {
        return actions;
    }
}
