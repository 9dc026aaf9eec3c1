package systems.database;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import history.transactions.Ending;
import history.transactions.Level;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListWorkloadTest {
    @ParameterizedTest
    @CsvSource({"COMMITTED, true, true", "COMMITTED, false, false", "UNKNOWN, true, false"})
    void onlyACommittedWriteShowsThatTheServerHasRecovered(Ending ending, boolean writes, boolean served) {
        ListWorkload.Step step = writes
                ? new ListWorkload.Append("x", AppendForm.UPSERT, 0)
                : new ListWorkload.Select("x", ReadForm.BY_KEY, 0);
        var lists = ListWorkload.plain(null, "w", Level.SERIALIZABLE);
        var op = lists.new Transact(1, List.of(step), _ -> {});
        assertThat(op.writes() && op.outcomeOf(Outcome.of(ending)) == history.linear.Outcome.OK, is(served));
    }
}
