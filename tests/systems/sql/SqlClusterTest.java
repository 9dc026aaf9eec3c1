package systems.sql;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.startsWith;

import cluster.LossyDisks;
import driver.SqlServer.Guarantee;
import fault.DiskError;
import fault.Injected;
import history.transactions.Level;
import hunt.Hunt;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import kit.Case;
import kit.Patience;
import kit.Result;
import kit.TestCase;
import kit.TextFile;
import kit.Unchecked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import search.Dice;
import systems.database.ListWorkload;

/** Verdicts on the built-in PostgreSQL cluster. */
@Tag("long")
class SqlClusterTest {
    private static final String CRASH_REPORT = "was terminated by signal";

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

    /** Returns once the server has logged the crash. */
    private static void crashABackend(Case c, SqlCluster cluster) throws SQLException {
        try (var session = cluster.session(1)) {
            session.outside("create table probe (id int)");
            session.outside("copy (select 1) to program 'kill -SEGV $PPID'");
        }
        awaitCrashReport(c, cluster);
    }

    private static void awaitCrashReport(Case c, SqlCluster cluster) {
        String log = Patience.lastWhile(
                text -> !text.contains(CRASH_REPORT),
                Duration.ofSeconds(20),
                () -> Unchecked.get(() -> TextFile.of(cluster.node(1).process().log())));
        c.check("log.reports-the-crash", log, containsString(CRASH_REPORT));
    }

    private static Injected failWrites(Case c, SqlCluster cluster) {
        var node = cluster.node(1);
        node.mayCrash();
        return new DiskError(LossyDisks.of(c, node.process().id()), "write").in(c);
    }

    private static void healAndRestart(SqlCluster cluster, Injected fault) {
        fault.undo();
        var node = cluster.node(1);
        if (node.runs()) node.kill();
        node.restart();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDiskErrorExcusesThePanicThatItCauses(boolean checkedMeanwhile) {
        String verdict = verdict("--nodes 1", c -> {
            var cluster = SqlCluster.start(c, SqlCluster.Need.LOSSY_DISKS);
            cluster.work().check();
            var node = cluster.node(1);
            node.mayCrash();
            var error = new DiskError(LossyDisks.of(c, node.process().id()), "fsync").in(c);
            if (checkedMeanwhile) cluster.checkForCrashes();
            try (var session = cluster.session(1)) {
                session.outside("create table probe (id int)");
            }
            awaitCrashReport(c, cluster);
            healAndRestart(cluster, error);
        });
        assertThat(verdict, startsWith("PASS"));
    }

    @Test
    void aDiskErrorDoesNotExcuseASegmentationFault() {
        String verdict = verdict("--nodes 1", c -> {
            var cluster = SqlCluster.start(c, SqlCluster.Need.LOSSY_DISKS);
            cluster.work().check();
            try (var session = cluster.session(1)) {
                var error = failWrites(c, cluster);
                session.outside("copy (select 1) to program 'kill -SEGV $PPID'");
                awaitCrashReport(c, cluster);
                healAndRestart(cluster, error);
            }
        });
        assertThat(verdict, allOf(startsWith("FAIL"), containsString("server.reports-no-bug")));
    }

    @Test
    void aDiskErrorDoesNotExcuseAnEarlierCrash() {
        String verdict = verdict("--nodes 1", c -> {
            var cluster = SqlCluster.start(c, SqlCluster.Need.LOSSY_DISKS);
            cluster.work().check();
            crashABackend(c, cluster);
            cluster.primary();
            try (var session = cluster.session(1)) {
                var error = failWrites(c, cluster);
                session.outside("create table later (id int)");
                healAndRestart(cluster, error);
            }
        });
        assertThat(verdict, allOf(startsWith("FAIL"), containsString("cluster.no-node-ends-by-itself")));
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
            var store = new ReplicatedStore(cluster);
            var lists = ListWorkload.plain(store, "w", Level.SERIALIZABLE);
            List.of(2, 3).forEach(id -> cluster.node(id).kill());
            transaction(lists, 1, seed).send(c.closeAtEnd(cluster.session(1)));
            cluster.node(1).kill();
            cluster.node(1).restart();
            lists.finalRead(1).send(c.closeAtEnd(cluster.session(1)));

            cluster.node(1).kill();
            List.of(2, 3).forEach(id -> cluster.node(id).restart());
            cluster.replace(1);
            int primary = cluster.primary();
            try (var session = cluster.session(primary)) {
                transaction(lists, primary, seed).send(session);
                lists.finalRead(primary).send(session);
            }
            cluster.rejoin(1);
            c.closeAtEnd(new SqlWorkload(cluster, store, lists, 1)).check(Guarantee.DURABLE_IN_FAILOVER);
        });
        assertThat(verdict, startsWith("PASS"));
    }

    private static ListWorkload.Transact transaction(ListWorkload lists, int node, int seed) {
        return lists.draw(ListWorkload.client(node, 0), new Dice(seed), _ -> {});
    }

    private static int seedThatAppendsToTheFirstList(SqlCluster cluster) throws SQLException {
        for (int seed = 0; ; seed++) {
            try (var session = cluster.session(1)) {
                var lists = ListWorkload.plain(new ReplicatedStore(cluster), "trial" + seed, Level.SERIALIZABLE);
                transaction(lists, 1, seed).send(session);
            }
            if (!cluster.read(1).list("trial" + seed + "-0").isEmpty()) return seed;
        }
    }
}
