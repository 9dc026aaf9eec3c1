package search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kit.Case;
import kit.UsageError;

/**
 * The values of the settings that drivers and workloads declare. A name keeps its value for as long as this object is
 * used, so that all nodes of a cluster agree.
 */
public final class Choices {
    private static final String WORD = "[^\\s=]+";

    private final Map<String, String> fixed;
    private final OptionalLong seed;
    private final int turn;
    private final Map<String, String> chosen = new TreeMap<>();
    private final Map<String, List<String>> offered = new TreeMap<>();

    private final Map<String, String> defaults = new TreeMap<>();
    private final Set<String> avoided = new HashSet<>();

    private Choices(Map<String, String> fixed, OptionalLong seed, int turn) {
        this.fixed = Map.copyOf(fixed);
        this.seed = seed;
        this.turn = turn;
    }

    /** Draws what is not fixed. Over consecutive turns, every value of a setting comes once before any comes again. */
    public static Choices drawn(Map<String, String> fixed, long seed, int turn) {
        return new Choices(fixed, OptionalLong.of(seed), turn);
    }

    /** Takes the first value of what is not fixed. */
    public static Choices fixed(Map<String, String> fixed) {
        return new Choices(fixed, OptionalLong.empty(), 0);
    }

    /** Those of the cluster that a hunt is running; else the first values, or those of {@code --choose}. */
    public static Choices of(Case c) {
        return c.context()
                .find(Choices.class)
                .orElseGet(() -> fixed(c.options().hunt().choices()));
    }

    /** Whether the cluster that is being started is that of a hunt. */
    public static boolean isHunt(Case c) {
        return c.context().find(Choices.class).isPresent();
    }

    /** The first value takes the turns of these settings, each such as {@code nodes=1}. Returns this object. */
    public synchronized Choices avoiding(Set<String> settings) {
        avoided.addAll(settings);
        return this;
    }

    /** One of the values. A value that is listed twice is twice as likely. */
    @SafeVarargs
    public final <T> T choose(String name, T... values) {
        return chooseFrom(name, List.of(values));
    }

    public synchronized <T> T chooseFrom(String name, List<T> values) {
        if (!values.isEmpty()) defaults.put(name, word(values.getFirst()));
        List<T> order = new ArrayList<>(values);
        if (seed.isPresent() && !values.isEmpty()) Collections.shuffle(order, random(name, turn / values.size()));
        // a hunt begins with the smallest thresholds, under which rare paths run soonest
        if (seed.isPresent()
                && turn < values.size()
                && values.stream().allMatch(value -> word(value).matches("\\d{1,18}")))
            order.sort(Comparator.comparingLong(value -> Long.parseLong(word(value))));
        return rotate(name, order);
    }

    /** As {@link #choose}, but the values take turns in the given order. */
    public synchronized <T> T rotate(String name, List<T> values) {
        List<String> words = declare(name, values);
        defaults.putIfAbsent(name, words.getFirst());
        String inTurn = words.get(turn % words.size());
        String drawn = avoided.contains(name + "=" + inTurn) ? words.getFirst() : inTurn;
        String word = chosen.computeIfAbsent(name, _ -> fixed.getOrDefault(name, drawn));
        requireOffered(name, word);
        return values.get(words.indexOf(word));
    }

    /** A setting that is never drawn: its fixed value, or else the first. Only a fixed one counts as chosen. */
    public synchronized <T> T fixedOrFirst(String name, List<T> values) {
        return fixed.containsKey(name) ? rotate(name, values) : values.getFirst();
    }

    /** A subset that is not empty, written with commas; all values if nothing is drawn. */
    public synchronized <T> List<T> subset(String name, List<T> values) {
        List<String> words = declare(name, values);
        List<String> taken =
                List.of(chosen.computeIfAbsent(name, _ -> fixed.getOrDefault(name, drawSubset(name, words)))
                        .split(",", -1));
        taken.forEach(word -> requireOffered(name, word));
        return values.stream().filter(value -> taken.contains(word(value))).toList();
    }

    private String drawSubset(String name, List<String> words) {
        if (seed.isEmpty()) return String.join(",", words);
        SplittableRandom random = random(name, turn);
        String certain = words.get(random.nextInt(words.size()));
        return words.stream()
                .filter(word -> word.equals(certain) || random.nextInt(3) > 0)
                .collect(Collectors.joining(","));
    }

    private SplittableRandom random(String name, int block) {
        return new SplittableRandom(new SplittableRandom(seed.orElseThrow() + name.hashCode()).nextLong() + block);
    }

    private List<String> declare(String name, List<?> values) {
        List<String> words = values.stream().map(Choices::word).toList();
        if (words.isEmpty() || !name.matches(WORD) || !words.stream().allMatch(word -> word.matches("\\S+")))
            throw new UsageError("the choice '" + name + "' of " + words + " needs a name and values without spaces");
        offered.put(name, words.stream().distinct().sorted().toList());
        return words;
    }

    private void requireOffered(String name, String word) {
        if (!offered.get(name).contains(word))
            throw new UsageError(name + "=" + word + " is not one of its values " + offered.get(name));
    }

    /** How a value is written in schedules and on the command line. */
    public static String word(Object value) {
        return value instanceof Enum<?> constant
                ? constant.name().toLowerCase(Locale.ROOT).replace('_', '-')
                : String.valueOf(value);
    }

    /** Whether the user or a schedule has given it this value. */
    public boolean isFixed(String name, String value) {
        return value.equals(fixed.get(name));
    }

    public synchronized Map<String, String> chosen() {
        return new TreeMap<>(chosen);
    }

    /** The first value of each setting. Subsets have none. */
    public synchronized Map<String, String> defaults() {
        return new TreeMap<>(defaults);
    }

    public synchronized Map<String, List<String>> offered() {
        return new TreeMap<>(offered);
    }
}
