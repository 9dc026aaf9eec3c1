package probe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Aims failpoints, by how often each function was seen running and how often it was tried. */
final class FunctionStatistics {
    private static final int MIN_SURVEYS = 4;
    private static final int RARE_ONE_IN = 4;
    private static final int RARE_SHARE = 50;

    private final Map<String, Integer> sightings = new HashMap<>();
    private final Map<String, Integer> tries = new HashMap<>();
    private final RandomGenerator random;
    private int surveys;

    FunctionStatistics(long seed) {
        random = new SplittableRandom(seed);
    }

    synchronized void surveyed(Set<String> running) {
        surveys++;
        running.forEach(function -> sightings.merge(function, 1, Integer::sum));
    }

    synchronized void tried(String function) {
        tries.merge(function, 1, Integer::sum);
    }

    synchronized List<String> leastTriedFirst(Collection<String> functions) {
        List<String> order = new ArrayList<>(functions);
        Collections.shuffle(order, random);
        order.sort(Comparator.comparingInt(function -> tries.getOrDefault(function, 0)));
        return order;
    }

    /** A sample of those that seldom run, as in a recovery. They are armed ahead, since they may not run twice. */
    synchronized List<String> someRare(List<String> functions) {
        if (surveys < MIN_SURVEYS || random.nextBoolean()) return List.of();
        return functions.stream()
                .filter(function -> RARE_ONE_IN * sightings.getOrDefault(function, 0) < surveys)
                .limit(1 + random.nextInt(1 + functions.size() / RARE_SHARE))
                .toList();
    }
}
