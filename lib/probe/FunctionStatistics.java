package probe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Aims failpoints, by how often each function was seen running and how often it was tried. */
final class FunctionStatistics {
    private static final int MIN_SURVEYS = 4;
    private static final int RARE_ONE_IN = 4;
    private static final int DRAWS_PER_RARE_DRAW = 4;
    private static final int MAX_RARE_ARMED = 200;
    private static final int ARMED_PER_ACTIVITY = 3;
    private static final int EMPTY_SURVEYS = 30;
    /** A trivial function counts as tried so many times. */
    private static final int TRIVIAL_HANDICAP = 5;

    private final Map<String, Integer> sightings = new HashMap<>();
    private final Map<String, Integer> tries = new HashMap<>();
    private final Map<String, Set<String>> ofActivity = new HashMap<>();
    private final Map<String, Boolean> trivial = new HashMap<>();
    private RandomGenerator random;
    private int surveys;

    FunctionStatistics(long seed) {
        random = new SplittableRandom(seed);
    }

    synchronized void reseed(long seed) {
        random = new SplittableRandom(seed);
    }

    synchronized void surveyed(Set<String> running) {
        surveys++;
        running.forEach(function -> sightings.merge(function, 1, Integer::sum));
    }

    synchronized void tried(String function) {
        tries.merge(function, 1, Integer::sum);
    }

    synchronized Map<String, Integer> tries() {
        return Map.copyOf(tries);
    }

    synchronized void addTries(Map<String, Integer> earlier) {
        earlier.forEach((function, count) -> tries.merge(function, count, Integer::sum));
    }

    synchronized List<String> leastTriedFirst(Collection<String> functions) {
        List<String> order = new ArrayList<>(functions);
        Collections.shuffle(order, random);
        order.sort(Comparator.comparingInt(function -> tries.getOrDefault(function, 0) + handicap(function)));
        return order;
    }

    private int handicap(String function) {
        return trivial.computeIfAbsent(function, TrivialFunctions::includes) ? TRIVIAL_HANDICAP : 0;
    }

    /** Every second order begins with the project's own functions, which its libraries may outnumber by far. */
    synchronized List<String> bestFirst(Collection<String> functions, Predicate<String> isOfProject) {
        List<String> order = leastTriedFirst(functions);
        if (random.nextBoolean()) order.sort(Comparator.comparing(function -> !isOfProject.test(function)));
        return order;
    }

    /** As for an interpreter, which has merely loaded some native libraries. */
    synchronized boolean seesNothingRun() {
        return surveys >= EMPTY_SURVEYS && sightings.isEmpty() && tries.isEmpty();
    }

    synchronized List<String> rare(Collection<String> functions) {
        return functions.stream()
                .filter(function -> RARE_ONE_IN * sightings.getOrDefault(function, 0) <= surveys)
                .toList();
    }

    synchronized void ranDuring(String activity, Set<String> functions) {
        ofActivity.computeIfAbsent(activity, _ -> new HashSet<>()).addAll(functions);
    }

    /** They count as tried at once, since some ran during the activity only by chance, and will never be hit. */
    synchronized List<String> someOf(String activity) {
        List<String> drawn = leastTriedFirst(rare(ofActivity.getOrDefault(activity, Set.of()))).stream()
                .limit(ARMED_PER_ACTIVITY)
                .toList();
        drawn.forEach(this::tried);
        return drawn;
    }

    /** For some draws, the first of those that seldom run. Many are needed, since most will not run soon. */
    synchronized List<String> someRare(List<String> functions) {
        if (surveys < MIN_SURVEYS || random.nextInt(DRAWS_PER_RARE_DRAW) > 0) return List.of();
        List<String> rare = rare(functions);
        return rare.subList(0, Math.min(MAX_RARE_ARMED, Math.ceilDiv(rare.size(), 3)));
    }
}
