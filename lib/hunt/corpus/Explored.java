package hunt.corpus;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * The coverage and the attempts of all hunts so far. It holds names and hashes, which outlive a rebuild of the server.
 *
 * @param features what was reached, by signal
 * @param counts how often something was tried, by topic
 */
public record Explored(Map<String, Set<String>> features, Map<String, Map<String, Integer>> counts) {
    public static final Explored NOTHING = new Explored(Map.of(), Map.of());
    public static final String FUNCTIONS = "functions";
    /** For each signal and each topic. */
    public static final int MAX_ENTRIES = 30_000;

    public Explored {
        features = Map.copyOf(Maps.transformValues(features, Set::copyOf));
        counts = Map.copyOf(Maps.transformValues(counts, Map::copyOf));
    }

    public Set<String> features(String signal) {
        return features.getOrDefault(signal, Set.of());
    }

    public Map<String, Integer> counts(String topic) {
        return counts.getOrDefault(topic, Map.of());
    }

    /** Takes the larger of two counts, since both may include the same earlier hunts. At the limit, its own entries stay. */
    Explored merge(Explored older) {
        return combine(older, Math::max);
    }

    /** Adds what one run has reached and tried. */
    public Explored plus(Explored added) {
        return combine(added, Integer::sum);
    }

    /** The features and counts that were added since an earlier state. */
    public Explored since(Explored earlier) {
        Map<String, Map<String, Integer>> added = Maps.transformEntries(
                counts,
                (topic, tries) -> Maps.transformEntries(
                        tries, (name, count) -> count - earlier.counts(topic).getOrDefault(name, 0)));
        return new Explored(
                Maps.transformEntries(features, (signal, names) -> Sets.difference(names, earlier.features(signal))),
                Maps.transformValues(added, tries -> Maps.filterValues(tries, count -> count > 0)));
    }

    /** Leaves out the reached functions, which are many and steer nothing. */
    public Explored forPlanning() {
        return new Explored(Maps.filterKeys(features, signal -> !signal.equals(FUNCTIONS)), counts);
    }

    private Explored combine(Explored other, BinaryOperator<Integer> ofCounts) {
        Map<String, Set<String>> allFeatures = new HashMap<>();
        Map<String, Map<String, Integer>> allCounts = new HashMap<>();
        for (Explored part : List.of(this, other)) {
            part.features.forEach((signal, names) -> {
                Set<String> all = allFeatures.computeIfAbsent(signal, _ -> new HashSet<>());
                for (String name : names) if (all.size() < MAX_ENTRIES) all.add(name);
            });
            part.counts.forEach((topic, tries) -> {
                Map<String, Integer> all = allCounts.computeIfAbsent(topic, _ -> new HashMap<>());
                tries.forEach((name, count) -> {
                    if (all.size() < MAX_ENTRIES || all.containsKey(name)) all.merge(name, count, ofCounts);
                });
            });
        }
        return new Explored(allFeatures, allCounts);
    }
}
