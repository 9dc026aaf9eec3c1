package hunt.execution;

import driver.Told;
import hunt.finding.StoryEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The faults, actions and leaders of one cluster, for the story of a finding. */
public final class EventLog {
    private static final long OPEN = Long.MAX_VALUE;

    private final List<StoryEvent> events = new ArrayList<>();
    private final Map<Integer, Status> statuses = new TreeMap<>();
    private Consumer<String> endOfLeader = _ -> {};

    /** A node's last answer, with the time at which it was first seen at that position. */
    private record Status(Told told, long atMs, long sinceMs) {
        String describe(int node, long endMs) {
            List<String> parts = new ArrayList<>();
            told.term().ifPresent(term -> parts.add("in term " + term));
            if (told.leader().isEmpty()) parts.add("knows no leader");
            else
                parts.add(
                        told.leader().getAsInt() == node
                                ? "leads"
                                : "follows n" + told.leader().getAsInt());
            told.applied()
                    .ifPresent(it -> parts.add("at position " + it + " for the last " + seconds(endMs - sinceMs)));
            return String.join(", ", parts) + "; it said so " + seconds(endMs - atMs) + " before the end";
        }

        private static String seconds(long millis) {
            return String.format(Locale.ROOT, "%.1f s", millis / 1e3);
        }
    }

    public synchronized void add(StoryEvent.Kind kind, List<Integer> nodes, String text) {
        events.add(StoryEvent.at(System.currentTimeMillis(), nodes, kind, text));
    }

    /** Returns how to end the event, with an addition to its text. */
    synchronized Consumer<String> begin(long atMs, StoryEvent.Kind kind, List<Integer> nodes, String text) {
        int index = events.size();
        events.add(new StoryEvent(atMs, OPEN, nodes, kind, text));
        return more -> replace(index, new StoryEvent(atMs, System.currentTimeMillis(), nodes, kind, text + more));
    }

    private synchronized void replace(int index, StoryEvent event) {
        events.set(index, event);
    }

    synchronized void leads(int node, OptionalInt term) {
        endOfLeader.accept("");
        endOfLeader = begin(
                System.currentTimeMillis(),
                StoryEvent.Kind.LEADER,
                List.of(node),
                "says that it leads" + (term.isPresent() ? " in term " + term.getAsInt() : ""));
    }

    synchronized void answered(int node, Told told) {
        long nowMs = System.currentTimeMillis();
        Status earlier = statuses.get(node);
        boolean hasMoved = earlier == null || !earlier.told.applied().equals(told.applied());
        statuses.put(node, new Status(told, nowMs, hasMoved ? nowMs : earlier.sinceMs));
    }

    /** The last status of each node that has ever given one. */
    public synchronized List<StoryEvent> statusesAt(long endMs) {
        return statuses.entrySet().stream()
                .map(it -> StoryEvent.at(
                        endMs,
                        List.of(it.getKey()),
                        StoryEvent.Kind.STATUS,
                        it.getValue().describe(it.getKey(), endMs)))
                .toList();
    }

    /** Events that still last end at this time. */
    public synchronized List<StoryEvent> until(long endMs) {
        return events.stream()
                .map(event -> event.untilMs() == OPEN ? event.until(endMs) : event)
                .toList();
    }
}
