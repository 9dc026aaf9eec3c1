package systems.sql;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.startsWith;

import driver.SqlServer.Guarantee;
import history.transactions.Level;
import hunt.Hunt;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import kit.Case;
import kit.Result;
import kit.TestCase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.database.ListTransactions;

/** Verdicts on the built-in PostgreSQL cluster. */
@Tag("long")
class SqlClusterTest {
    @TempDir
    private Path temp;

    private String verdict(String flags, Case.Body body) {
        Result result = TestCase.runOn("sql", temp, List.of(("--seed 1 --timeout 400 " + flags).split(" ")), body);
        return result.verdict() + " " + result.reason();
    }

    /** The shell of COPY is a child of the backend. */
    @Test
    void theCrashOfABackendIsAFailure() {
        String verdict = verdict("--nodes 1", c -> {
            var cluster = SqlCluster.start(c);
            try (var session = cluster.session(1)) {
                session.outside("copy (select 1) to program 'kill -SEGV $PPID'");
            }
            cluster.work().check();
        });
        assertThat(
                verdict,
                allOf(
                        startsWith("FAIL"),
                        containsString("cluster.no-node-ends-by-itself"),
                        containsString("server.reports-no-bug")));
    }

    @Test
    void aHuntWithoutFailoversHoldsAnAsynchronousServerToItsCommits() {
        String verdict = verdict(
                "--nodes 1 --choose replication=asynchronous --defect commits-dropped --faults pause --minutes 0"
                        + " --shrink-minutes 0",
                c -> Hunt.run(c, setup -> SqlTarget.start(c, setup)));
        assertThat(verdict, allOf(startsWith("FAIL"), containsString("commits.survive")));
    }

    /** A restarted primary shows the commits that were waiting for a replica, and a failover then drops them. */
    @Test
    void aReadOfAnUnreplicatedCommitIsDocumentedBehaviour() {
        String verdict = verdict("--nodes 3", c -> {
            var cluster = SqlCluster.start(c);
            int seed = seedThatAppendsToTheFirstList(cluster);
            var lists = ListTransactions.plain("w", Level.SERIALIZABLE);
            List.of(2, 3).forEach(id -> cluster.node(id).kill());
            lists.transact(c.closeAtEnd(cluster.session(1)), new SplittableRandom(seed));
            cluster.node(1).kill();
            cluster.node(1).restart();
            lists.read(c.closeAtEnd(cluster.session(1)));

            cluster.node(1).kill();
            List.of(2, 3).forEach(id -> cluster.node(id).restart());
            cluster.replace(1);
            try (var session = cluster.session(cluster.primary())) {
                lists.transact(session, new SplittableRandom(seed));
                lists.read(session);
            }
            cluster.rejoin(1);
            c.closeAtEnd(new SqlWorkload(cluster, lists, new SplittableRandom(1), () -> false))
                    .check(Guarantee.DURABLE_IN_FAILOVER);
        });
        assertThat(verdict, startsWith("PASS"));
    }

    private static int seedThatAppendsToTheFirstList(SqlCluster cluster) throws SQLException {
        for (int seed = 0; ; seed++) {
            try (var session = cluster.session(1)) {
                ListTransactions.plain("trial" + seed, Level.SERIALIZABLE)
                        .transact(session, new SplittableRandom(seed));
            }
            if (!cluster.read(1).list("trial" + seed + "-0").isEmpty()) return seed;
        }
    }
}
