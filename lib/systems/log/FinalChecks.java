package systems.log;

import static org.hamcrest.Matchers.empty;

import cluster.Wait;
import cluster.Wait.Seen;
import history.Append;
import history.Appends;
import history.Entry;
import history.LeaderSample;
import history.LogHistory;
import history.LogRule;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import kit.Case;
import kit.Evidence;
import kit.FailureKind;
import kit.Patience;
import kit.SetupError;
import systems.quorum.LeaderSampler;

/** What is judged at the end of every case, also when it was about something else: the rules of a replicated log, over all that was seen. */
record FinalChecks(Case c, Driver driver, LogCluster cluster, List<Topic> topics, Appends appends,
                   LeaderSampler samples) {
    private static final Duration POLL = Duration.ofMillis(100);

    /** The end offsets that all replicas had reached, and what the nodes listed then. */
    private record Converged(Map<String, Long> ends, Map<Integer, String> listings) {
        boolean isBehind(Map<String, Map<Integer, Long>> laterEnds) {
            return laterEnds.entrySet().stream()
                .anyMatch(later -> later.getValue().values().stream().anyMatch(end -> end > ends.getOrDefault(later.getKey(), 0L)));
        }
    }

    /** @param limit how long the living nodes may take to converge; then whatever is there is judged */
    void judge(Duration limit) {
        var stalled = new AtomicBoolean();
        LogHistory history = observe(limit, stalled);
        for (LogRule rule : LogRule.values()) {
            List<String> violations = cluster.violations(rule, rule == LogRule.R10 ? ordered(history) : history);
            FailureKind kind = violations.isEmpty() ? FailureKind.SAFETY : rule.kind(history);
            c.check(rule.id(), violations, kind == FailureKind.LIVENESS && stalled.get() ? FailureKind.stall(empty()) : kind.of(empty()));
        }
        if (history.appends().isEmpty()) return; // the case is about elections or metadata
        long acknowledged = history.appends().stream().filter(Append::acked).count();
        boolean read = history.reads().values().stream().anyMatch(entries -> !entries.isEmpty());
        c.requireEvidence("the history of the log", Evidence.ofFinalRead(history.appends().size(), acknowledged, read));
    }

    /** A record whose outcome is unknown may come later than what was sent after it, unless the producer is idempotent. */
    private LogHistory ordered(LogHistory h) {
        if (driver.capabilities().contains(Capability.IDEMPOTENT_PRODUCERS)) return h;
        return new LogHistory(h.appends().stream().filter(Append::acked).toList(), h.sights(), h.samples(), h.reads(), h.ends(), h.replicas(), h.listings());
    }

    private LogHistory observe(Duration limit, AtomicBoolean stalled) {
        try (var admin = driver.logAdmin(driver.clientBootstrap(cluster.living()), LogAdmin.LIMIT); var reader = new LogReader(driver, driver.clientBootstrap(cluster.living()), appends)) {
            Optional<Converged> converged = converge(admin, limit, stalled);
            Map<Integer, String> listed = converged.map(Converged::listings).orElseGet(this::listings);
            List<Append> sent = appends.all();
            List<Appends.Sight> sights = appends.sights();
            List<LeaderSample> leaders = samples.all();
            Map<String, List<Entry>> reads = reader.readAll(topics, limit);
            // A converged node may still refuse a request, such as during an election. Other clusters have had their time.
            Duration retryLimit = converged.isPresent() ? limit : Duration.ZERO;
            var ends = new EndOffsets(c.trail(), driver, topics, Patience.of(retryLimit)).through(cluster.living());
            // An unacknowledged record may have been committed since.
            if (converged.isPresent() && converged.get().isBehind(ends)) converge(admin, limit, stalled);
            return new LogHistory(sent, sights, leaders, reads, ends, replicas(retryLimit), listed);
        }
    }

    /**
     * Just after a fault a node may still list what was, or lack the last record though it is in sync
     * (docs/contracts/log.md#how-kafka-is-run). Returns nothing if the nodes do not converge in time.
     */
    private Optional<Converged> converge(LogAdmin admin, Duration limit, AtomicBoolean stalled) {
        try {
            return Wait.until("all living nodes hold and list the same", limit, POLL, () -> {}, () -> {
                Map<String, Long> ends = topics.isEmpty() ? Map.of() : admin.ends(topics);
                for (var held : replicas(Duration.ZERO).entrySet()) for (List<Entry> entries : held.getValue().values())
                    if (after(entries) < ends.get(held.getKey())) return Seen.notYet(held.getKey() + " is not on every node up to " + ends.get(held.getKey()));
                Map<Integer, String> listed = listings();
                if (new HashSet<>(listed.values()).size() != 1) return Seen.notYet(listed.toString());
                return Seen.done(Optional.of(new Converged(ends, listed)));
            });
        } catch (SetupError e) {
            if (e.failedCheck().isPresent()) throw e; // a node has exited
            c.trail().note(e.getMessage()); // a rule tells what is wrong
            stalled.set(SetupError.isStall(e));
            return Optional.empty();
        }
    }

    private static long after(List<Entry> entries) { return entries.isEmpty() ? 0 : entries.getLast().offset() + 1; }

    private Map<String, Map<Integer, List<Entry>>> replicas(Duration retryLimit) {
        var retries = Patience.of(retryLimit);
        Map<String, Map<Integer, List<Entry>>> found = new TreeMap<>();
        for (Topic t : topics) for (int p : t.numbers()) for (int id : cluster.living()) if (t.nodes().contains(id))
            found.computeIfAbsent(t.partition(p), k -> new TreeMap<>()).put(id, driver.replicaContent(id, t.name(), p, retries));
        return found;
    }

    private Map<Integer, String> listings() {
        Map<Integer, String> found = new TreeMap<>();
        for (int id : cluster.living()) {
            try {
                found.put(id, cluster.node(id).listing().toString());
            } catch (IOException e) {
                found.put(id, "nothing: " + e.getMessage());
            }
        }
        return found;
    }
}
