package hunt.clusters;

import hunt.finding.StoryEvent;
import hunt.signals.ClusterLogs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Chooses the log lines of a story. */
final class LogSelection {
    private LogSelection() {}

    /** Keeps the order of the lines, and puts a note in place of each run of lines that is left out. */
    static List<StoryEvent> nearest(List<StoryEvent> lines, ToLongFunction<StoryEvent> distance, int count) {
        Set<Integer> kept = IntStream.range(0, lines.size())
                .boxed()
                .sorted(Comparator.comparingLong(i -> distance.applyAsLong(lines.get(i))))
                .limit(count)
                .collect(Collectors.toSet());
        List<StoryEvent> chosen = new ArrayList<>();
        int next = 0;
        for (int i = 0; i <= lines.size(); i++) {
            if (i < lines.size() && !kept.contains(i)) continue;
            if (i > next)
                chosen.add(ClusterLogs.leftOut(i - next, lines.get(next).atMs()));
            if (i < lines.size()) chosen.add(lines.get(i));
            next = i + 1;
        }
        return chosen;
    }
}
