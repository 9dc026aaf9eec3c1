package hunt.clusters;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import hunt.finding.StoryEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedLinesTest {
    private final List<StoryEvent> lines = new ArrayList<>();

    private void log(int node, long atMs, int times, String text) {
        for (int i = 1; i <= times; i++) lines.add(StoryEvent.at(atMs, List.of(node), StoryEvent.Kind.LOG, text + i));
    }

    @Test
    void onlyLinesThatRepeatDuringTheStallAreShownAndWarningsGoFirst() {
        log(1, 1000, 50, "WARN before the stall ");
        log(1, 50_000, 9, "INFO heartbeat ");
        log(2, 50_000, 4, "WARN rejected entry ");
        log(3, 50_000, 2, "WARN rejected entry ");
        assertThat(
                RepeatedLines.before(60_000, lines).stream()
                        .map(it -> it.source() + " " + it.text())
                        .toList(),
                contains(
                        "n2 logs at least 4 such lines in the last 20 s: WARN rejected entry 4",
                        "n1 logs at least 9 such lines in the last 20 s: INFO heartbeat 9"));
    }
}
