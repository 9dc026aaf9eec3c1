package hunt.clusters;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import hunt.finding.StoryEvent;
import hunt.signals.ClusterLogs;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/** Finds the log lines that nodes repeat during a stall, also those that healthy rounds have logged. */
final class RepeatedLines {
    private static final int SECONDS = 20;
    private static final int LEAST_REPEATS = 3;
    private static final int MAX_KINDS = 4;

    private record Kind(List<Integer> nodes, String template) {}

    private RepeatedLines() {}

    /** The last line of each of the most frequent kinds, warnings first. */
    static List<StoryEvent> before(long endMs, List<StoryEvent> lines) {
        return lines.stream()
                .filter(line -> !line.nodes().isEmpty() && line.atMs() >= endMs - SECONDS * 1000L)
                .collect(groupingBy(
                        line -> new Kind(line.nodes(), ClusterLogs.template(line.text())),
                        LinkedHashMap::new,
                        toList()))
                .values()
                .stream()
                .filter(kind -> kind.size() >= LEAST_REPEATS)
                .sorted(Comparator.comparing(RepeatedLines::isHarmless).thenComparing(kind -> -kind.size()))
                .limit(MAX_KINDS)
                .map(kind -> describe(kind.getLast(), kind.size(), endMs))
                .toList();
    }

    private static boolean isHarmless(List<StoryEvent> kind) {
        return !LogLevels.isWarning(kind.getLast().text());
    }

    private static StoryEvent describe(StoryEvent last, int count, long endMs) {
        String text = "logs at least %d such lines in the last %d s: %s".formatted(count, SECONDS, last.text());
        return StoryEvent.at(endMs, last.nodes(), StoryEvent.Kind.STATUS, text);
    }
}
