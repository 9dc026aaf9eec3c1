package history;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.Map;
import kit.FailureKind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A record is lost once a later one was read, or the end of the log; until then its reader may be slow. */
class ReadHorizonTest {
    @ParameterizedTest
    @CsvSource({"0, 3, LIVENESS", "0, -1, LIVENESS", "2, 9, SAFETY", "0, 1, SAFETY"})
    void aMissingRecordAtOffsetOne(long lastRead, long reportedEnd, FailureKind kind) {
        var acked = new Append("p", 1, "t-0", "d", Append.Outcome.ACKED, 1);
        var reads = Map.of("t-0", List.of(new Entry(lastRead, "p/9", "d", 1)));
        var history = new LogHistory(
                List.of(acked), List.of(), List.of(), reads, Map.of("t-0", Map.of(1, reportedEnd)), Map.of(), Map.of());
        assertThat(LogRule.R9.violations(history), hasSize(1));
        assertThat(LogRule.R9.kind(history), is(kind));
    }

    @ParameterizedTest
    @CsvSource({"d, LIVENESS", "other, SAFETY"})
    void allReplicasLackTheLastRecord(String digestOnSecondNode, FailureKind kind) {
        var first = new Entry(0, "p/1", "d", 1);
        var reads = Map.of("t-0", List.of(first, new Entry(1, "p/2", "d", 1)));
        var replicas = Map.of("t-0", Map.of(1, List.of(first), 2, List.of(new Entry(0, "p/1", digestOnSecondNode, 1))));
        var history = new LogHistory(
                List.of(), List.of(), List.of(), reads, Map.of("t-0", Map.of(1, 2L)), replicas, Map.of());
        assertThat(LogRule.R12.violations(history), hasItem(containsString("no node holds")));
        assertThat(LogRule.R12.kind(history), is(kind));
    }
}
