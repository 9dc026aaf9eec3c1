package hunt.finding;

import java.util.List;
import java.util.stream.Collectors;

/**
 * An event on the way to a finding. Times are milliseconds since 1970.
 *
 * @param nodes empty if it concerns the whole cluster
 */
public record StoryEvent(long atMs, long untilMs, List<Integer> nodes, Kind kind, String text) {
    /** Begins the text of an event that a step has waited for. The step names it, too. */
    public static final String TRIGGER = "triggers the next step: ";

    public enum Kind {
        ROUND,
        LEADER,
        FAULT,
        /** A period in which threads or single packets could be held briefly, or a connection reset. */
        BACKGROUND_FAULT,
        FAILPOINT,
        DISK,
        ACTION,
        OPERATION,
        /** A log line about a snapshot that a node sends, receives or restores. */
        SNAPSHOT,
        /** A log line of a kind that healthy rounds did not have. */
        NEW_LOG,
        LOG,
        /** The term and position that a node last reported before a stall, or a line that it keeps logging. */
        STATUS,
        FINDING,
        /** The moment after which the branches of a simulated run fail. */
        DECISIVE,
        /** A packet with data, as it arrives. Between two nodes, it has the sender and then the receiver. */
        MESSAGE,
        /** A period in which one thread ran. */
        THREAD,
        /** A period in which the scheduler kept a thread from running. */
        HELD,
        /** A message of the nearest passing run. */
        PASSING_MESSAGE,
        /** A fault of that run. */
        PASSING_NOTE;

        public boolean isOfPassingRun() {
            return this == PASSING_MESSAGE || this == PASSING_NOTE;
        }
    }

    public static StoryEvent at(long atMs, List<Integer> nodes, Kind kind, String text) {
        return new StoryEvent(atMs, atMs, nodes, kind, text);
    }

    public StoryEvent until(long endMs) {
        return new StoryEvent(atMs, endMs, nodes, kind, text);
    }

    public StoryEvent as(Kind other) {
        return new StoryEvent(atMs, untilMs, nodes, other, text);
    }

    /** Whether it has a sender and a receiver, as a packet between two nodes has. */
    public boolean linksTwoNodes() {
        return nodes.size() == 2;
    }

    /** Its nodes for a reader, such as {@code n1,n3}. */
    public String source() {
        return nodes.stream().map(node -> "n" + node).collect(Collectors.joining(","));
    }
}
