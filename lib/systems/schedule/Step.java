package systems.schedule;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import kit.UsageError;
import search.ScheduleStep;
import systems.quorum.Breakable;

/** One thing that happens to a cluster in a random run (docs/reference/runner.md#random-runs), written in a few words such as {@code kill 3}. */
public sealed interface Step {
    /** The states of a node. */
    enum State { UP, DOWN, PAUSED, REMOVED }

    /** The ways from one state of a node to another. */
    enum Change {
        KILL(State.UP, State.DOWN, Breakable::kill),
        RESTART(State.DOWN, State.UP, Breakable::relaunch),
        PAUSE(State.UP, State.PAUSED, Breakable::pause),
        RESUME(State.PAUSED, State.UP, Breakable::resume),
        REMOVE(State.UP, State.REMOVED, Breakable::remove),
        PROMOTE(State.REMOVED, State.UP, Breakable::promote);

        final State from;
        final State to;
        private final ObjIntConsumer<Breakable> action;

        Change(State from, State to, ObjIntConsumer<Breakable> action) {
            this.from = from;
            this.to = to;
            this.action = action;
        }

        Step of(int node) { return new OfNode(this, node); }

        @Override public String toString() { return name().toLowerCase(Locale.ROOT); }
    }

    record OfNode(Change change, int node) implements Step {
        @Override public void on(Breakable cluster) { change.action.accept(cluster, node); }

        @Override public Set<Integer> nodes() { return Set.of(node); }

        @Override public String toString() { return change + " " + node; }
    }

    /** Time in which nothing is done. */
    record Pass(int millis) implements Step {
        @Override public void on(Breakable cluster) { cluster.pass(Duration.ofMillis(millis)); }

        @Override public String toString() { return "wait " + millis; }
    }

    /** These nodes stay together, cut off from all others. */
    record Cut(Set<Integer> group) implements Step {
        @Override public void on(Breakable cluster) { cluster.network().isolate(group.toArray(Integer[]::new)); }

        @Override public Set<Integer> nodes() { return group; }

        @Override public String toString() { return "cut " + new TreeSet<>(group).stream().map(String::valueOf).collect(Collectors.joining(" ")); }
    }

    /** What one node opens to another is refused. */
    record CutOneWay(int from, int to) implements Step {
        @Override public void on(Breakable cluster) { cluster.network().cutOneWay(from, to); }

        @Override public Set<Integer> nodes() { return new TreeSet<>(List.of(from, to)); }

        @Override public String toString() { return "cut-one-way " + from + " " + to; }
    }

    /** What is sent over any link of the node arrives later. */
    record Latency(int node, int millis) implements Step {
        @Override public Set<Integer> nodes() { return Set.of(node); }

        @Override public void on(Breakable cluster) { cluster.network().delay(Duration.ofMillis(millis), node); }

        @Override public String toString() { return "latency " + node + " " + millis; }
    }

    /** All links are whole and quick again. */
    record Heal() implements Step {
        @Override public void on(Breakable cluster) { cluster.network().release(); }

        @Override public String toString() { return "heal"; }
    }

    /** A request, written with its options, as in {@code put key=3 size=4096 node=2}; the case knows what it means. */
    record Ask(String operation, Map<String, String> options) implements Step {
        static final String NODE = "node";

        public Ask { options = Collections.unmodifiableMap(new LinkedHashMap<>(options)); }

        public String option(String name) { return options.get(name); }

        public int number(String name) { return Integer.parseInt(option(name)); }

        @Override public void on(Breakable cluster) { throw new UsageError("'" + this + "' is not supported by this case"); }

        @Override public Set<Integer> nodes() { return options.containsKey(NODE) ? Set.of(number(NODE)) : Set.of(); }

        private static Ask of(ScheduleStep step) {
            Map<String, String> options = new LinkedHashMap<>();
            step.arguments().stream().map(word -> word.split("=", 2))
                .forEach(word -> options.put(word[0], word.length == 2 ? word[1] : ""));
            return new Ask(step.name(), options);
        }

        @Override public String toString() { return operation + options.entrySet().stream().map(o -> " " + o).collect(Collectors.joining()); }
    }

    /** Does it. */
    void on(Breakable cluster);

    /** Those that it names. */
    default Set<Integer> nodes() { return Set.of(); }

    /** Reads what {@link #toString} wrote. @throws UsageError for anything else */
    static Step parse(String text) {
        ScheduleStep step = ScheduleStep.parse(text);
        if (text.contains("=")) return Ask.of(step);
        List<Integer> numbers = step.numbers();
        for (Change change : Change.values())
            if (step.name().equals(change.toString()) && numbers.size() == 1) return change.of(numbers.getFirst());
        return switch (step.name() + "/" + numbers.size()) {
            case "wait/1" -> new Pass(numbers.get(0));
            case "cut-one-way/2" -> new CutOneWay(numbers.get(0), numbers.get(1));
            case "latency/2" -> new Latency(numbers.get(0), numbers.get(1));
            case "heal/0" -> new Heal();
            default -> group(text, step.name(), numbers);
        };
    }

    private static Step group(String text, String word, List<Integer> numbers) {
        Set<Integer> group = new TreeSet<>(numbers);
        if (!word.equals("cut") || group.isEmpty() || group.size() < numbers.size())
            throw new UsageError("'" + text + "' is not a schedule step");
        return new Cut(group);
    }
}
