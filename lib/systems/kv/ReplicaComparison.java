package systems.kv;

import static kit.FailureKind.liveness;
import static kit.FailureKind.safety;
import static org.hamcrest.Matchers.empty;

import cluster.Wait;
import cluster.Wait.Seen;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import kit.Case;
import kit.Patience;
import kit.SetupError;
import kit.Together;

/**
 * Checks that all members hold the same data. A member that differs may only be lagging, until it has applied a
 * marker that was written later: from then on it has diverged.
 */
record ReplicaComparison(Case c, Driver driver, KvCluster cluster, KvHistory history) {
    private static final String CHECK = "k9.members-hold-the-same";
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration CATCH_UP = Duration.ofSeconds(3);
    private static final int READERS = 8;
    private static final int SHOWN = 5;

    /** A difference is definite if both sides answered, with different values. */
    private record Difference(String text, boolean definite) {}

    /** The limit is the time that lagging members get; a proven divergence does not wait for it. */
    void check(Duration limit) {
        Set<Integer> members = converged(limit);
        var patience = Patience.of(c.ledger().patience(c.header().id() + "/" + CHECK, limit));
        List<Difference> found = differences(members);
        List<Difference> diverged = List.of();
        while (!found.isEmpty() && diverged.isEmpty() && !patience.isOver()) {
            List<Difference> suspects =
                    found.stream().filter(Difference::definite).toList();
            boolean caughtUp = !suspects.isEmpty() && markerReaches(members);
            patience.pause(POLL);
            found = differences(members);
            if (caughtUp)
                diverged = found.stream().filter(Set.copyOf(suspects)::contains).toList();
        }
        if (diverged.isEmpty()) c.check(CHECK, texts(found), liveness(empty()));
        else c.check(CHECK, texts(diverged), safety(empty()));
    }

    private static List<String> texts(List<Difference> found) {
        return found.stream().limit(SHOWN).map(Difference::text).toList();
    }

    private boolean markerReaches(Set<Integer> members) {
        String key = cluster.probeKey("marker");
        String value = "marker-" + System.nanoTime();
        if (!cluster.clientAmong(members).set(key, value).acked()) return false;
        return Patience.lastWhile(
                arrived -> !arrived,
                CATCH_UP,
                () -> members.stream()
                        .allMatch(id -> cluster.node(id).held(key).value().equals(Optional.of(value))));
    }

    /** Returns the living members once all have applied the same index, or the time is over. */
    private Set<Integer> converged(Duration limit) {
        try {
            return Wait.until("all living members have applied the same", limit, POLL, () -> {}, () -> {
                Set<Integer> members = members();
                if (members.isEmpty()) return Seen.notYet("no node claims to lead");
                List<Status> all = members.stream().map(driver::status).toList();
                boolean same = all.stream().map(Status::applied).distinct().count() == 1;
                return same ? Seen.done(members) : Seen.notYet(all.toString());
            });
        } catch (SetupError e) {
            c.trail().note(e.getMessage()); // the check reports what differs
            return members();
        }
    }

    /** The running nodes that the leader lists as members. */
    private Set<Integer> members() {
        if (!driver.hasSingleLeader()) return cluster.living();
        Set<Integer> members = new TreeSet<>();
        for (int id : cluster.leaders()) members.addAll(driver.status(id).members());
        members.retainAll(cluster.living());
        return members;
    }

    private List<Difference> differences(Set<Integer> members) {
        if (members.isEmpty()) return List.of(new Difference("no node leads, so that nothing can be read", false));
        List<String> keys = List.copyOf(history.keys());
        int first = members.iterator().next();
        Map<String, Answer> reference =
                read(keys, key -> cluster.clientFrom(first).get(key));
        boolean localReads = cluster.has(Capability.PER_NODE_READ);
        List<Difference> found = new ArrayList<>();
        for (int id : members) {
            Map<String, Answer> seen = id == first
                    ? reference
                    : read(keys, key -> cluster.clientFrom(id).get(key));
            found.addAll(compare("a client that begins at node " + id, seen, reference));
            if (!localReads) continue;
            found.addAll(compare("what node " + id + " has applied", read(keys, cluster.node(id)::local), reference));
        }
        if (localReads) return found;
        converged(CATCH_UP); // a read may itself be an entry of the log
        var applied = members.stream().map(id -> driver.status(id).applied()).collect(Collectors.toSet());
        if (applied.size() > 1)
            found.add(new Difference("the members have applied different indexes: " + applied, false));
        return found;
    }

    private static List<Difference> compare(String source, Map<String, Answer> seen, Map<String, Answer> reference) {
        List<Difference> found = new ArrayList<>();
        reference.forEach((key, expected) -> {
            Answer got = seen.get(key);
            boolean answered = got.acked() && expected.acked();
            if (!answered || !got.value().equals(expected.value()))
                found.add(new Difference(source + ": " + key + " is '" + got + "', not '" + expected + "'", answered));
        });
        return found;
    }

    /** Reads in parallel, and gives up on the remaining keys after a read without an answer. */
    private static Map<String, Answer> read(List<String> keys, Function<String, Answer> ask) {
        Map<String, Answer> answers = new ConcurrentSkipListMap<>();
        var silent = new AtomicBoolean();
        Together.share(READERS, keys.size(), i -> {
            Answer answer = silent.get() ? Answer.unknown("not asked any more") : ask.apply(keys.get(i));
            if (answer.kind() == Answer.Kind.UNKNOWN) silent.set(true);
            answers.put(keys.get(i), answer);
        });
        return answers;
    }
}
