package fault;

import java.util.Map;
import java.util.TreeMap;

/** Counts the hits of each crash point, by call and kind of file, so that the least tried ones come first. */
public final class CrashPointTries {
    /** The calls that the most tried point lets pass, which gives rare ones the time to come. */
    private static final int MAX_PASSES = 30;
    /** Random file names would make the points endless. */
    private static final int MAX_POINTS = 300;

    private final Map<String, Integer> tries = new TreeMap<>();

    public synchronized void add(String point, int count) {
        if (tries.containsKey(point) || tries.size() < MAX_POINTS) tries.merge(point, count, Integer::sum);
    }

    public synchronized Map<String, Integer> counts() {
        return new TreeMap<>(tries);
    }

    /** The moment for {@link cluster.LossyDisk#cutAt}. */
    public synchronized String leastTried() {
        double most =
                1 + tries.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        var moment = new StringBuilder("any");
        tries.forEach((point, count) -> {
            int passes = (int) (MAX_PASSES * Math.pow(count / most, 2));
            // the two sides of a rare call take turns, too
            if (point.startsWith("before:") && count > tries.getOrDefault(point.replaceFirst("before", "after"), 0))
                passes++;
            if (passes > 0) moment.append('|').append(point).append('|').append(passes);
        });
        return moment.toString();
    }
}
