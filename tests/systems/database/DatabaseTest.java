package systems.database;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import deploy.Deployment;
import history.transactions.Level;
import history.transactions.Order;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import kit.Case;
import kit.Result;
import kit.SetupError;
import kit.TestCase;
import kit.TextFile;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.Database;

/** On a real PostgreSQL: what a story does when somebody waits or is refused, and in which words a database is refused that cannot be used. */
@Tag("long")
class DatabaseTest {
    @TempDir
    Path folder;

    private interface Work {
        void with(Case c, DatabaseCluster database) throws Exception;
    }

    private Result run(Work work) {
        return TestCase.run(folder, c -> {
            try (var database = Database.cluster(c).start()) {
                work.with(c, database);
                c.check("it.went-on", true, is(true));
            }
        });
    }

    private void good(Work work) {
        Result result = run(work);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void whoWaitsGoesOnWhenTheOtherHasEnded() {
        good((c, database) -> {
            Story story = database.story(Level.READ_COMMITTED);
            Actor first = story.begin().append("x");
            Actor second = story.begin().append("x").commit();
            assertThat(story.ends(), contains("goes on", "goes on"));
            first.commit();
            assertThat(story.said(), contains("committed", "committed"));
            assertThat(second.said(), is("committed"));
        });
    }

    @Test
    void whoWasRefusedDoesNothingMore() {
        good((c, database) -> {
            Story story = database.story(Level.REPEATABLE_READ);
            Actor late = story.begin().list("x");
            story.begin().append("x").commit();
            late.append("x").list("x").append("y").commit();
            assertThat(story.said(), contains("refused", "committed"));
            assertThat(story.judge(Level.REPEATABLE_READ, Order.REAL_TIME).anomalies(), is(empty()));
        });
    }

    /** A maintainer of the server has nothing else by which to repeat it. */
    @Test
    void theLogHasEachStatementOfAStory() {
        good((c, database) -> {
            Story story = database.story(Level.SERIALIZABLE);
            Actor first = story.begin().list("x");
            story.begin().does(t -> t.update("delete from lists")).rollBack();
            first.commit();
            assertThat(
                    TextFile.of(c.workspace().file("case.log")),
                    stringContainsInOrder(
                            "story1.session1 (serializable): select elements from lists where name = ?  -- with"
                                    + " [story1.x]",
                            "2 (serializable): delete from lists",
                            "2 (serializable): rollback",
                            "1 (serializable): commit"));
        });
    }

    @Test
    void errorsAreOutcomes() {
        good((c, database) -> {
            try (Session session = database.session()) {
                session.prepare("create table t (id int primary key)");
                Session.Work insert = t -> t.update("insert into t values (1)");
                assertThat(
                        List.of(
                                session.giveUp(Level.READ_COMMITTED, insert).said(),
                                session.transact(Level.READ_COMMITTED, insert).said(),
                                session.transact(Level.READ_COMMITTED, insert).said()),
                        contains("rolled back", "committed", "duplicate"));
                assertThat(
                        session.transact(Level.READ_COMMITTED, t -> t.update("insert into nowhere values (1)"))
                                .said(),
                        startsWith("rolled back, 42P01: "));
            }
        });
    }

    /** As people do who name the servers of theirs by --at. */
    @Test
    void aReplicaMayBeNamedFirst() {
        Result result = TestCase.run(folder, c -> {
            try (var ours = Database.cluster(c).replicas(1).start();
                    var named = new DatabaseCluster(
                            c,
                            Deployment.local(c),
                            ours.servers.reversed().stream()
                                    .map(s -> Server.standing(s.address()))
                                    .toList(),
                            UnaryOperator.identity())) {
                named.start(null);
                try (Session session = named.session()) {
                    c.check(
                            "named.takes-writes",
                            session.transact(Level.READ_COMMITTED, t -> t.append("x"))
                                    .said(),
                            is("committed"));
                }
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    /** What people get wrong who name a database of theirs. */
    @Test
    void whatCannotBeUsedIsRefusedWithARemedy() {
        good((c, database) -> {
            Address good = database.address();
            try (Session session = database.session()) {
                session.prepare("create user guest password 'guest'", "revoke create on database postgres from public");
            }
            Map<Address, String> refused = Map.of(
                    new Address(good.url(), good.user(), "wrong"), "DATABASE_USER and DATABASE_PASSWORD",
                    new Address(good.url(), "", ""), "DATABASE_USER and DATABASE_PASSWORD",
                    new Address("jdbc:postgresql://127.0.0.1:1/postgres", "a", "b"), "is a server running there",
                    new Address(good.url().replace("/postgres", "/nowhere"), good.user(), good.password()),
                            "there is no such database",
                    new Address(good.url(), "guest", "guest"), "GRANT CREATE ON DATABASE");
            refused.forEach((address, remedy) -> assertThat(
                    refusal(c, address),
                    allOf(startsWith("--at " + address.url() + " cannot be used: "), containsString(remedy))));
        });
    }

    private static String refusal(Case c, Address address) {
        try {
            new DatabaseCluster(c, Deployment.local(c), List.of(Server.standing(address)), connection -> connection)
                    .start(null);
            return "none";
        } catch (SetupError e) {
            return e.getMessage();
        }
    }

    @Test
    void aStandingDatabaseKeepsWhatItHad() {
        good((c, database) -> {
            List<Object> before = schemas(database);
            var second = new DatabaseCluster(
                    c, Deployment.local(c), List.of(Server.standing(database.address())), connection -> connection);
            second.start(null);
            assertThat(schemas(database), hasSize(before.size() + 1));
            second.close();
            assertThat(schemas(database), is(before));
        });
    }

    private static List<Object> schemas(DatabaseCluster database) {
        List<Object> found = new ArrayList<>();
        try (Session session = database.session()) {
            session.transact(
                    Level.READ_COMMITTED,
                    t -> found.addAll(t.column("select nspname from pg_namespace order by nspname")));
        }
        return found;
    }
}
