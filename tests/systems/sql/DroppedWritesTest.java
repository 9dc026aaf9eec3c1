package systems.sql;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import history.transactions.Access;
import history.transactions.Ending;
import history.transactions.Transaction;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.database.StoredLists;

class DroppedWritesTest {
    @ParameterizedTest
    @CsvSource({
        "UNKNOWN, 2, false, true",
        "UNKNOWN, 1, false, false",
        "UNKNOWN, 2, true, false",
        "COMMITTED, 2, false, false",
        "ROLLED_BACK, 2, false, false"
    })
    void onlyAPlainReadOfALostUnansweredCommitIsExcused(
            Ending write, String stored, boolean readerWrites, boolean excused) {
        Access read = new Access.ReadList("x", List.of(1L));
        List<Access> accesses = readerWrites ? List.of(read, new Access.Append("y", 3)) : List.of(read);
        var history = List.of(
                new Transaction(11, 0, 1, write, List.of(new Access.Append("x", 1))),
                new Transaction(12, 2, 3, Ending.COMMITTED, accesses));
        var dropped = new DroppedWrites(history, new StoredLists(Map.of("x", List.of(stored)), List.of()));
        assertThat(dropped.reads(), hasSize(excused ? 1 : 0));
        assertThat(dropped.historyWithoutTheirReads().getLast().accesses().contains(read), is(!excused));
    }
}
