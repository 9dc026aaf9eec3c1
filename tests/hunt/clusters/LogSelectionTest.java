package hunt.clusters;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import hunt.finding.StoryEvent;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogSelectionTest {
    @Test
    void eachRunOfDroppedLinesLeavesANote() {
        List<StoryEvent> lines = IntStream.range(0, 10)
                .mapToObj(i -> StoryEvent.at(i, List.of(1), StoryEvent.Kind.LOG, "line " + i))
                .toList();
        List<StoryEvent> chosen = LogSelection.nearest(lines, line -> Math.abs(line.atMs() - 4), 3);
        assertThat(
                chosen.stream().map(StoryEvent::text).toList(),
                contains(
                        startsWith("(3 log lines"),
                        is("line 3"),
                        is("line 4"),
                        is("line 5"),
                        startsWith("(4 log lines")));
    }
}
