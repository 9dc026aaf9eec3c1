package systems.kv;

import cluster.Wait;
import cluster.Wait.Seen;
import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import hunt.Round;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import kit.Patience;
import kit.SetupError;
import kit.Unchecked;
import kit.verdict.KitFailure;
import kit.verdict.RequestOutcome;

/**
 * The nodes of a healed cluster must come to list the same voters, and no fewer than before the changes of members. A
 * wrong list hides until its node leads, and then gives it a wrong quorum.
 */
final class VoterAgreement {
    private static final String CHECK = "cluster.voters-agree-in-time";
    private static final String EVIDENCE = "lists of voters";
    private static final Duration POLL = Duration.ofMillis(100);
    /** Some servers answer only at their leader. But a request may also fail on a connection that a fault has broken. */
    private static final int REFUSALS_TO_EXEMPT = 3;

    private final Reconfiguration cluster;
    private final List<Integer> nodes;
    private final Map<Integer, Set<String>> lists = new TreeMap<>();
    private final Multiset<Integer> refusals = HashMultiset.create();
    private int votersBefore;
    private boolean allAnsweredBefore;
    private String lastRefusal = "";

    VoterAgreement(Reconfiguration cluster, List<Integer> nodes) {
        this.cluster = cluster;
        this.nodes = nodes;
    }

    /** Must precede the first change of members. Not every node need be a voter. */
    void countVoters() throws InterruptedException {
        lists.clear();
        for (int node : nodes) ask(node);
        allAnsweredBefore = lists.size() == nodes.size();
        votersBefore = lists.values().stream().mapToInt(Set::size).findFirst().orElse(0);
    }

    /** A node's last list counts until it gives another one. */
    void check(Round round) {
        lists.clear();
        refusals.clear();
        List<Integer> intact = nodes.stream()
                .filter(node -> !round.damagedNodes().contains(node))
                .toList();
        Wait.Server blamed = message -> SetupError.ofServer(CHECK, message, "");
        Wait.until("all nodes list the same voters", round.recoveryLimit(), POLL, blamed, () -> {
            for (int node : intact) ask(node);
            return compare(intact);
        });
        round.checked(EVIDENCE, lists.size());
        if (intact.equals(nodes))
            round.requireEvidence(EVIDENCE, "members were changed, but no node has listed the voters: " + lastRefusal);
    }

    /** Waits during the round's faults until the other nodes agree. Returns false if they do not, even once healed. */
    boolean awaitWithout(int node, Round round) {
        List<Integer> others = nodes.stream().filter(id -> id != node).toList();
        refusals.clear();
        Supplier<Patience> afterHeal = Suppliers.memoize(() -> Patience.of(round.recoveryLimit()));
        return Unchecked.get(() -> {
            while (!round.isHealing() || !afterHeal.get().isOver()) {
                lists.clear();
                for (int other : others) ask(other);
                if (compare(others).value().isPresent()) return true;
                Thread.sleep(POLL);
            }
            return false;
        });
    }

    /** Whether most of the nodes that answer list fewer voters than before. A single list may just be stale. */
    boolean hasShrunk() {
        lists.clear();
        for (int node : nodes) Unchecked.run(() -> ask(node));
        long shorter =
                lists.values().stream().filter(it -> it.size() < votersBefore).count();
        return 2 * shorter > lists.size();
    }

    private Seen<Boolean> compare(List<Integer> intact) {
        String state = "the voters by node are " + lists;
        if (Set.copyOf(lists.values()).size() > 1) return Seen.notYet(state);
        for (int node : intact)
            if (!lists.containsKey(node) && (allAnsweredBefore || refusals.count(node) < REFUSALS_TO_EXEMPT))
                return Seen.notYet(state + ", and node " + node + " does not answer");
        // a damaged node is not asked, and may be the leader
        if (lists.isEmpty() && votersBefore > 0 && intact.equals(nodes))
            return Seen.notYet("no node lists the voters any more");
        // a server may drop a damaged member by itself
        int least = votersBefore - (nodes.size() - intact.size());
        return Seen.when(
                lists.values().stream().allMatch(voters -> voters.size() >= least),
                state + ", but there were " + votersBefore + " before members were replaced");
    }

    private void ask(int node) throws InterruptedException {
        try {
            lists.put(node, new TreeSet<>(cluster.voters(node)));
        } catch (KitFailure | InterruptedException e) {
            throw e;
        } catch (Exception e) {
            if (RequestOutcome.of(e) == RequestOutcome.TIMED_OUT) return;
            refusals.add(node);
            lastRefusal = e.toString();
        }
    }
}
