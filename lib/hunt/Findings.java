package hunt;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import kit.Case;
import kit.Observation;

/** All that a case's rounds, shrinks and replays have found. Equal findings are counted together. */
final class Findings {
    private final Case c;
    private final LongSupplier huntedMs;
    private final Consumer<Group> listener;
    private final Map<String, Group> groups = new LinkedHashMap<>();

    /**
     * Equal findings, for which the first one stands.
     *
     * @param script what to shrink; empty outside a round, and for all but the first new finding of a round
     * @param cluster begins the names of the files that were kept
     */
    record Group(
            String title,
            Observation.Finding first,
            Optional<Script> script,
            int nodes,
            String cluster,
            long atMs,
            AtomicInteger count) {}

    /** The listener gets each new group. */
    Findings(Case c, LongSupplier huntedMs, Consumer<Group> listener) {
        this.c = c;
        this.huntedMs = huntedMs;
        this.listener = listener;
    }

    /** Adds and prints the failures of one round. Returns whether any is new. */
    synchronized boolean add(
            List<Observation.Finding> ofRound,
            Optional<Script> script,
            int nodes,
            String cluster,
            boolean countsRepeats) {
        Map<String, Observation.Finding> distinct = new LinkedHashMap<>();
        ofRound.stream()
                .sorted(Comparator.comparing(Observation.Finding::known))
                .forEach(finding -> distinct.putIfAbsent(Signature.title(finding), finding));
        int before = groups.size();
        distinct.forEach((title, finding) -> {
            Optional<Script> own = script.filter(_ -> groups.size() == before);
            Group group = groups.computeIfAbsent(
                    title,
                    _ -> new Group(title, finding, own, nodes, cluster, huntedMs.getAsLong(), new AtomicInteger()));
            if (group.count.get() > 0 && !countsRepeats) return;
            if (group.count.incrementAndGet() > 1) return;
            announce(group);
            listener.accept(group);
        });
        return groups.size() > before;
    }

    private void announce(Group group) {
        String headline = String.format(Locale.ROOT, "found after %.1f s: %s", group.atMs / 1e3, group.title);
        c.announce(
                group.first.known()
                        ? headline
                        : headline + "\n"
                                + group.first
                                        .failure()
                                        .counterexample()
                                        .indent(4)
                                        .stripTrailing());
    }

    synchronized List<Group> all() {
        return List.copyOf(groups.values());
    }

    List<Group> unknown() {
        return all().stream().filter(group -> !group.first.known()).toList();
    }

    /** Those that get a case of their own. */
    List<Group> replayable() {
        return unknown().stream().filter(group -> group.script.isPresent()).toList();
    }

    void addTo(ObjectNode json) {
        for (Group group : all())
            json.withArray("findings")
                    .addObject()
                    .put("title", group.title)
                    .put("count", group.count.get())
                    .put("firstMs", group.atMs)
                    .put("cluster", group.cluster)
                    .put("counterexample", group.first.failure().counterexample());
    }
}
