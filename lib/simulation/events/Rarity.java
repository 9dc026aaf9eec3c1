package simulation.events;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import kit.simulated.NodeEvent;
import org.apache.commons.lang3.StringUtils;

/**
 * Draws events so that each place gets about the same share of the triggers, however often it is seen. The chances
 * depend only on ratios of counts, which may therefore be summed over any number of runs.
 */
final class Rarity {
    /** A rare place must sometimes be passed, or those that follow it are never reached. */
    private static final double MAX_CHANCE = 0.5;
    /** Most places do not occur during a given wait, and leave their share to the others. */
    private static final int SHARES_PER_PLACE = 2;
    /** The places that are assumed to be still unseen. */
    private static final int UNSEEN_PLACES = 3;
    /** Random file names or log lines would make the places endless. */
    private static final int MAX_PLACES = 500;

    private static final String WAITS = "waits";

    /** For each awaited event, the number of waits, and of sightings by the hash of their place. */
    private final Map<String, Map<String, Integer>> counts = new HashMap<>();

    private final Map<String, Integer> added = new TreeMap<>();

    void beginWait(NodeEvent awaited) {
        increment(awaited, WAITS);
    }

    /** Counts a sighting, and returns the chance that it should have. */
    double see(NodeEvent awaited, String place) {
        Map<String, Integer> known = countsOf(awaited.name());
        if (known.size() >= MAX_PLACES && !known.containsKey(place)) return 1.0 / MAX_PLACES;
        double seenPerWait = (double) increment(awaited, place) / known.getOrDefault(WAITS, 1);
        return Math.min(MAX_CHANCE, SHARES_PER_PLACE / (seenPerWait * (known.size() + UNSEEN_PLACES)));
    }

    private int increment(NodeEvent awaited, String name) {
        added.merge(awaited + ":" + name, 1, Integer::sum);
        return countsOf(awaited.name()).merge(name, 1, Integer::sum);
    }

    private Map<String, Integer> countsOf(String event) {
        return counts.computeIfAbsent(event, _ -> new HashMap<>());
    }

    /** Replaces all counts by lines {@code EVENT:NAME=COUNT}. */
    void load(String lines) {
        counts.clear();
        added.clear();
        lines.lines()
                .forEach(line -> countsOf(StringUtils.substringBefore(line, ":"))
                        .put(
                                StringUtils.substringBetween(line, ":", "="),
                                Integer.valueOf(StringUtils.substringAfter(line, "="))));
    }

    /** The increments since the last call, in the form that {@link #load} reads. */
    String takeAdded() {
        String lines = StringUtils.join(added.entrySet(), "\n");
        added.clear();
        return lines;
    }
}
