package systems.sql;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import history.transactions.Access;
import history.transactions.Ending;
import history.transactions.Transaction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.database.ListWorkload;
import systems.database.StoredLists;

class CommitLogTest {
    private static Transaction commit(int node, int second, Access access) {
        return new Transaction(
                ListWorkload.client(node, 1),
                second * 1_000_000_000L,
                second * 1_000_000_000L + 1,
                Ending.COMMITTED,
                List.of(access));
    }

    /** A letter is one commit on node a or b, and a capital one is lost. */
    @ParameterizedTest
    @CsvSource({"aabb,false,1", "aAAb,false,3", "abAb,true,2", "abaAb,false,2", "abab,false,1"})
    void onlyALostCommitAfterATakeoverShowsTwoPrimaries(String commits, boolean splitBrain, long gapSeconds) {
        List<Transaction> history = IntStream.range(0, commits.length())
                .mapToObj(i -> commit(Character.toLowerCase(commits.charAt(i)) - 'a' + 1, i, new Access.Append("x", i)))
                .toList();
        Predicate<Transaction> isLost = it -> Character.isUpperCase(commits.charAt(history.indexOf(it)));
        var log = new CommitLog(history);
        assertThat(log.splitBrain(isLost).isPresent(), is(splitBrain));
        assertThat(log.loss(isLost).isPresent(), is(commits.contains("A")));
        assertThat(log.longestGap(isLost.negate()).toSeconds(), is(gapSeconds));
    }

    @ParameterizedTest
    @CsvSource({"1,0", "2,1"})
    void aReadIsStaleOnlyAfterTheAcknowledgement(int second, int stale) {
        var log = new CommitLog(List.of(
                commit(1, 1, new Access.Append("x", 7)), commit(2, second, new Access.ReadList("x", List.of()))));
        assertThat(log.staleReads(), hasSize(stale));
    }

    @Test
    void aPrefixLagsAndAnythingElseHasDiverged() {
        Function<String, StoredLists> table = list -> new StoredLists(Map.of("x", List.of(list.split(","))), List.of());
        var replicas = new Replicas(
                1,
                new TreeMap<>(Map.of(
                        1,
                        table.apply("1,2"),
                        2,
                        table.apply("1"),
                        3,
                        StoredLists.NONE,
                        4,
                        table.apply("2"),
                        5,
                        table.apply("1,2,3"))),
                List.of());
        assertThat(replicas.behind(), contains(containsString("node 2"), containsString("node 3")));
        assertThat(replicas.diverged(), contains(containsString("node 4"), containsString("node 5")));
    }
}
