package kit.simulated;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/** The client of the simulator's triggers, which hold a node at an event. */
public final class SimulatedEvents {
    /** An event at which a node is held. The peer is the other end of its message, if it has one. */
    public record Held(NodeEvent event, String place, int count, String node, String peer) {}

    private SimulatedEvents() {}

    /** Holds the first of these nodes that has this event for the so-manyth time. */
    public static void arm(NodeEvent event, String place, int count, Duration limit, List<String> nodes) {
        ask("arm", event, place, count, limit.toNanos(), String.join(" ", nodes));
    }

    /** Returns when a node is held, or the trigger has ended. */
    public static void await() {
        ask("await");
    }

    /** Ends the trigger. A node that it holds stays there until {@link #release}. */
    public static Optional<Held> disarm() {
        String reply = ask("disarm");
        if (reply.isEmpty()) return Optional.empty();
        var words = List.of(reply.split(" ", -1)).iterator();
        return Optional.of(new Held(
                NodeEvent.valueOf(words.next()),
                words.next(),
                Integer.parseInt(words.next()),
                words.next(),
                words.next()));
    }

    public static void release() {
        ask("release");
    }

    /** Begins a run with the counts of earlier ones, by which the simulator knows rare events. */
    public static void addCounts(Map<String, Integer> counts) {
        ask("load-counts", StringUtils.join(new TreeMap<>(counts).entrySet(), "\n"));
    }

    /** The increments since the last call of this method or of {@link #addCounts}. */
    public static Map<String, Integer> takeNewCounts() {
        return ask("take-counts")
                .lines()
                .map(line -> StringUtils.split(line, '='))
                .collect(Collectors.toMap(pair -> pair[0], pair -> Integer.valueOf(pair[1])));
    }

    private static String ask(Object... words) {
        return Simulator.ask("events " + StringUtils.join(words, ' '));
    }
}
