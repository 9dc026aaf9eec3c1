package hunt.finding;

import hunt.finding.StoryEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The rows of a sequence diagram: the messages between nodes, and their events, near a story's turning point. */
public record Sequence(List<Integer> nodes, List<Row> rows) {
    private static final int MAX_MESSAGES = 16;
    private static final int MAX_NOTES = 8;
    private static final int MAX_HOLDS = 2;
    /** Requests of Casebook's clients appear only as the operations on the affected key. */
    private static final Set<Kind> NOTES = Set.of(
            Kind.LEADER,
            Kind.FAULT,
            Kind.FAILPOINT,
            Kind.DISK,
            Kind.ACTION,
            Kind.OPERATION,
            Kind.SNAPSHOT,
            Kind.NEW_LOG,
            Kind.HELD);

    /** An event, which also stands for so many further packets in a row between the same nodes. */
    public record Row(StoryEvent event, boolean isMessage, int further) {}

    public static Sequence of(Story story) {
        Stream<StoryEvent> ends = Stream.concat(story.of(Kind.DECISIVE).stream(), story.of(Kind.FINDING).stream());
        List<Row> rows = nearest(story, rowsOf(story.events(), Kind.MESSAGE, NOTES));
        ends.forEach(event -> rows.add(new Row(event, false, 0)));
        rows.sort(Comparator.comparingLong(row -> row.event.atMs()));
        return new Sequence(story.nodes(), rows);
    }

    /** The same moment in the nearest passing run. It has no rows unless that run was recorded. */
    public static Sequence ofPassingRun(Story story) {
        List<Row> rows = rowsOf(story.events(), Kind.PASSING_MESSAGE, Set.of(Kind.PASSING_NOTE));
        return new Sequence(story.nodes(), nearest(story, rows));
    }

    private static List<Row> rowsOf(List<StoryEvent> events, Kind ofMessages, Set<Kind> ofNotes) {
        List<Row> rows = new ArrayList<>();
        for (StoryEvent event : events) {
            if (ofNotes.contains(event.kind())) rows.add(new Row(event, false, 0));
            if (event.kind() != ofMessages || !event.linksTwoNodes()) continue;
            Row last = rows.isEmpty() ? null : rows.getLast();
            if (last != null && last.isMessage && last.event.nodes().equals(event.nodes()))
                rows.set(rows.size() - 1, new Row(last.event, true, last.further + 1));
            else rows.add(new Row(event, true, 0));
        }
        return rows;
    }

    private static List<Row> nearest(Story story, List<Row> all) {
        long focusMs = story.turningPointMs();
        List<Row> byDistance = all.stream()
                .sorted(Comparator.comparingLong(row -> Math.abs(row.event.atMs() - focusMs)))
                .toList();
        Set<Row> shown = new HashSet<>();
        byDistance.stream().filter(Row::isMessage).limit(MAX_MESSAGES).forEach(shown::add);
        byDistance.stream()
                .filter(row -> row.event.kind() == Kind.HELD)
                .limit(MAX_HOLDS)
                .forEach(shown::add);
        byDistance.stream()
                .filter(row -> !row.isMessage && row.event.kind() != Kind.HELD)
                .limit(MAX_NOTES)
                .forEach(shown::add);
        return new ArrayList<>(all.stream().filter(shown::contains).toList());
    }
}
