package hunt.finding;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The events that led to a finding, in the order of time.
 *
 * @param zone the time zone of the logs
 * @param roundMs the start of the round with the finding
 */
public record Story(List<Integer> nodes, String zone, long roundMs, List<StoryEvent> events) {
    /** A crash state has file calls in place of timed events. */
    public static final Story OF_CRASH_STATE = new Story(List.of(1), "UTC", 0, List.of());

    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
    private static final int MAX_CONTEXT_LINES = 24;
    private static final Set<StoryEvent.Kind> ALWAYS_SHOWN = Set.of(
            StoryEvent.Kind.OPERATION,
            StoryEvent.Kind.NEW_LOG,
            StoryEvent.Kind.STATUS,
            StoryEvent.Kind.FINDING,
            StoryEvent.Kind.DECISIVE);
    private static final Set<StoryEvent.Kind> ONLY_IN_TIMELINE =
            Set.of(StoryEvent.Kind.LOG, StoryEvent.Kind.MESSAGE, StoryEvent.Kind.THREAD);

    public Story {
        events = events.stream()
                .sorted(Comparator.comparingLong(StoryEvent::atMs))
                .toList();
    }

    /** Events after the finding are left out. */
    public Story with(List<StoryEvent> others) {
        Stream<StoryEvent> added = others.stream().filter(event -> event.atMs() <= endMs());
        return new Story(
                nodes, zone, roundMs, Stream.concat(added, events.stream()).toList());
    }

    public LocalTime timeOfDay(long atMs) {
        return LocalTime.ofInstant(Instant.ofEpochMilli(atMs), ZoneId.of(zone));
    }

    public String clock(long atMs) {
        return CLOCK.format(timeOfDay(atMs));
    }

    public long endMs() {
        return events.getLast().atMs();
    }

    public List<StoryEvent> of(StoryEvent.Kind kind) {
        return events.stream().filter(event -> event.kind() == kind).toList();
    }

    /** The start of the last round, or an earlier operation on the affected key, or the decisive moment. */
    public long startMs() {
        return Stream.of(StoryEvent.Kind.OPERATION, StoryEvent.Kind.DECISIVE, StoryEvent.Kind.THREAD)
                .flatMap(kind -> of(kind).stream())
                .mapToLong(StoryEvent::atMs)
                .reduce(roundMs, Math::min);
    }

    /** The decisive moment, or else the last power loss or other fault, or else the end. */
    public long turningPointMs() {
        long startMs = startMs();
        return Stream.of(StoryEvent.Kind.DECISIVE, StoryEvent.Kind.DISK, StoryEvent.Kind.FAULT)
                .flatMap(kind -> of(kind).reversed().stream())
                .filter(event -> event.untilMs() >= startMs)
                .findFirst()
                .map(StoryEvent::atMs)
                .orElseGet(this::endMs);
    }

    /** The time between an event and the nearest operation, new log line or finding. */
    public ToLongFunction<StoryEvent> distance() {
        List<StoryEvent> anchors = events.stream()
                .filter(event -> ALWAYS_SHOWN.contains(event.kind()))
                .toList();
        return event -> anchors.stream()
                .mapToLong(
                        anchor -> Math.max(0, Math.max(event.atMs() - anchor.atMs(), anchor.atMs() - event.untilMs())))
                .min()
                .orElse(0);
    }

    public String describe(StoryEvent event) {
        return switch (event.kind()) {
            case FAULT, BACKGROUND_FAULT, ACTION, OPERATION, HELD ->
                event.text() + (event.untilMs() > event.atMs() ? ", until " + clock(event.untilMs()) : "");
            case MESSAGE ->
                event.linksTwoNodes() ? event.source().replace(",", " → ") + ", " + event.text() : event.text();
            case NEW_LOG, SNAPSHOT -> "logs: " + event.text();
            default -> event.text();
        };
    }

    /** The short form: without ordinary log lines, and with the nearest faults. Those in the background yield. */
    public List<String> lines() {
        long startMs = startMs();
        List<StoryEvent> context = events.stream()
                .filter(event -> !ONLY_IN_TIMELINE.contains(event.kind())
                        && !ALWAYS_SHOWN.contains(event.kind())
                        && !event.kind().isOfPassingRun()
                        && event.untilMs() >= startMs)
                .sorted(Comparator.comparing((StoryEvent event) -> event.kind() == StoryEvent.Kind.BACKGROUND_FAULT)
                        .thenComparingLong(distance()))
                .toList();
        List<StoryEvent> nearest = context.stream().limit(MAX_CONTEXT_LINES).toList();
        List<String> lines = new ArrayList<>();
        for (StoryEvent event : events)
            if (ALWAYS_SHOWN.contains(event.kind()) || nearest.contains(event))
                lines.add("%s  %-5s %s".formatted(clock(event.atMs()), event.source(), describe(event)));
        if (context.size() > nearest.size())
            lines.add("(" + (context.size() - nearest.size()) + " more events are in the timeline)");
        return lines;
    }
}
