package systems.database;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import history.transactions.Ending;
import hunt.Requests;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListTransactionsTest {
    @ParameterizedTest
    @CsvSource({"COMMITTED, true, true", "COMMITTED, false, false", "UNKNOWN, true, false"})
    void onlyACommittedWriteShowsThatTheServerHasRecovered(Ending ending, boolean writes, boolean served) {
        var requests = new Requests();
        long healed = System.nanoTime();
        long called = healed + 1;
        new ListTransactions.Turn(Outcome.of(ending), writes).recordIn(requests, called);
        assertThat(requests.wasServedSince(healed), is(served));
    }
}
