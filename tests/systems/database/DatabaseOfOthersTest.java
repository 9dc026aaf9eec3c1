package systems.database;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import deploy.Deployment;
import history.transactions.Ending;
import history.transactions.Level;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import kit.Case;
import kit.ChildProcess;
import kit.Options;
import kit.Result;
import kit.SetupError;
import kit.Skipped;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import systems.Database;

/** A database that {@code --at} names stays as it was for all who use it, and is not blamed for its settings. */
@Tag("long")
class DatabaseOfOthersTest {
    private static final String ROOM = "let the user have as many";

    @TempDir
    Path folder;

    private interface Work {
        void with(Case c, Address owner) throws Exception;
    }

    /** On a PostgreSQL whose owner can read the log of changes. */
    private void onPostgres(Work work) {
        Result result = TestCase.run(folder, c -> {
            try (var database =
                    Database.cluster(c).setting("wal_level", "logical").start()) {
                work.with(c, database.address());
                c.check("it.went-on", true, is(true));
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    private static List<String> ask(Address address, String... statements) throws SQLException {
        try (Connection connection = address.connect()) {
            return ask(connection, statements);
        }
    }

    /** The first column of what the last one finds. */
    private static List<String> ask(Connection connection, String... statements) throws SQLException {
        List<String> found = new ArrayList<>();
        try (var statement = connection.createStatement()) {
            for (String sql : statements) {
                found.clear();
                if (!statement.execute(sql)) continue;
                for (var rows = statement.getResultSet(); rows.next(); ) found.add(rows.getString(1));
            }
        }
        return found;
    }

    private static DatabaseCluster standing(Case c, Address address) {
        return new DatabaseCluster(c, Deployment.local(c), List.of(Server.standing(address)), connection -> connection);
    }

    private static String refusal(Class<? extends Exception> type, DatabaseCluster database) {
        return assertThrows(type, () -> database.start(null)).getMessage();
    }

    /** @param setUp makes what reacts to every new table; @param undo takes it away again */
    private static void refusedFor(Case c, Address owner, String what, String setUp, String undo) throws SQLException {
        ask(owner, setUp);
        List<String> before = ask(owner, "select nspname from pg_namespace order by 1");
        assertThat(refusal(Skipped.class, standing(c, owner)), stringContainsInOrder(what, "CREATE DATABASE"));
        assertThat(ask(owner, "select nspname from pg_namespace order by 1"), is(before));
        ask(owner, undo);
    }

    @Test
    void nothingIsMadeWhereItWouldHaveEffectsThatStay() {
        onPostgres((c, owner) -> {
            ask(
                    owner,
                    "create table mine (id int primary key)",
                    "create function note() returns event_trigger language plpgsql as 'begin delete from mine; end'");
            refusedFor(
                    c,
                    owner,
                    "publication everything",
                    "create publication everything for all tables",
                    "drop publication everything");
            refusedFor(
                    c,
                    owner,
                    "replication slot changes",
                    "select pg_create_logical_replication_slot('changes', 'test_decoding')",
                    "select pg_drop_replication_slot('changes')");
            refusedFor(
                    c,
                    owner,
                    "event trigger noted",
                    "create event trigger noted on ddl_command_end execute function note()",
                    "drop event trigger noted");
            ask(owner, "create publication a_few for table mine");
            try (var database = standing(c, owner)) {
                database.start(null);
            }
        });
    }

    /** A pooler lends it to somebody else after each transaction. */
    /** Such a case goes on to make slots and to change settings, which would stay. */
    @Test
    void aCaseThatNeedsAServerOfItsOwnNeverConnects() {
        for (var own : List.<UnaryOperator<Database>>of(Database::withChangeFeed, Database::onLossyDisks)) {
            Result result = TestCase.run(
                    folder,
                    List.of("--at", "jdbc:postgresql://127.0.0.1:1/none"),
                    c -> own.apply(Database.cluster(c)).start());
            assertThat(result.reason(), result.verdict(), is(Verdict.SKIP));
        }
    }

    @Test
    void aConnectionIsAsItWasAfterEachTransaction() {
        onPostgres((c, owner) -> {
            String settings = "select name || ' = ' || setting from pg_settings order by name";
            try (Connection connection = owner.connect()) {
                List<String> before = ask(connection, settings);
                ask(owner, "create schema theirs", "create table theirs.lists (name text primary key, elements text)");
                var session = new Session(connection, Dialect.POSTGRESQL, "theirs", 1, _ -> {});
                assertThat(
                        session.transact(Level.SERIALIZABLE, t -> t.append("x")).said(), is("committed"));
                assertThat(ask(connection, settings), is(before));
                assertThat(ask(connection, "select name from pg_prepared_statements"), is(empty()));
            }
        });
    }

    /** Whoever has to wait, or thinks for a while, is refused by these, and not by what is judged. */
    @Test
    void timeLimitsOfTheUserDoNotCount() {
        onPostgres((c, owner) -> {
            ask(
                    owner,
                    "create user hasty superuser password 'hasty'",
                    "alter user hasty set statement_timeout = 100",
                    "alter user hasty set lock_timeout = 50",
                    "alter user hasty set idle_in_transaction_session_timeout = 50",
                    "alter user hasty set transaction_timeout = 200");
            try (var database = standing(c, new Address(owner.url(), "hasty", "hasty"))) {
                database.start(null);
                Story story = database.story(Level.READ_COMMITTED);
                Actor first = story.begin().append("x").does(t -> t.column("select pg_sleep(0.3)"));
                story.begin().append("x").commit();
                first.does(t -> t.column("select pg_sleep(0.3)")).commit();
                assertThat(story.said(), contains("committed", "committed"));
            }
        });
    }

    @Test
    void defaultPrivilegesAndRowSecurityNeitherCountNorChange() {
        onPostgres((c, owner) -> {
            ask(
                    owner,
                    "create user app password 'app'",
                    "grant create on database postgres to app",
                    "alter default privileges for role app revoke update on tables from app",
                    "alter default privileges for role app revoke create on schemas from app",
                    "create table lists (name text primary key, elements text)",
                    "grant all on lists to app",
                    "alter table lists enable row level security",
                    "alter user app set row_security = off");
            String privileges = "select d::text from pg_default_acl d order by 1";
            List<String> before = ask(owner, privileges);
            try (var database = standing(c, new Address(owner.url(), "app", "app"))) {
                database.start(null);
                assertThat(
                        database.session()
                                .transact(Level.SERIALIZABLE, t -> t.append("x"))
                                .said(),
                        is("committed"));
            }
            assertThat(ask(owner, privileges), is(before));
            assertThat(ask(owner, "select name from lists"), is(empty()));
        });
    }

    @Test
    void parametersOfAUrlMayComeByAVariable() {
        onPostgres((c, owner) -> {
            c.options().withEnvironment(Map.of("DATABASE_PARAMETERS", "options=-c%20work_mem=77MB"));
            try (var database = standing(c, owner)) {
                database.start(null);
                assertThat(database.session().ask("show work_mem"), contains("77MB"));
            }
        });
    }

    @Test
    void noChildProcessShowsTheSecretOfAUrl() {
        onPostgres((c, owner) -> {
            var secret = new Address(owner.url() + "?sslpassword=of-a-key", owner.user(), owner.password());
            try (var database = standing(c, secret)) {
                database.start(null);
                try (var child = database.judgedBy("503", "child")) {
                    String listed = ChildProcess.run(ChildProcess.of(List.of("ps", "-Awwo", "args")))
                            .text()
                            .lines()
                            .filter(line -> line.contains("--at " + owner.url()))
                            .findFirst()
                            .orElseThrow();
                    assertThat(listed.substring(listed.indexOf("--at ")), not(containsString("of-a-key")));
                }
            }
        });
    }

    private static String warning(String url) {
        var options = new Options();
        new CommandLine(options).parseArgs("--at", url);
        return new ThisSystem().announcement(options).orElse("none");
    }

    @Test
    void aSecretOnTheCommandLineIsWarnedOf() {
        assertThat(warning("jdbc:mariadb://127.0.0.1/?keyStorePassword=x"), endsWith("DATABASE_PARAMETERS"));
        assertThat(warning("jdbc:mariadb://127.0.0.1/?sslMode=trust"), is("none"));
    }

    @Test
    void aRefusalNamesItsOwnCause() {
        onPostgres((c, owner) -> {
            ask(owner, "create user guest password 'guest' connection limit 1");
            var guest = new Address(owner.url(), "guest", "guest");
            try (Connection taken = guest.connect()) {
                String why = refusal(SetupError.class, standing(c, guest));
                assertThat(why, stringContainsInOrder("too many connections", ROOM));
                assertThat(why, not(containsString("GRANT")));
                assertThat(taken.isValid(1), is(true));
            }
        });
        var address = new Address("jdbc:mariadb://127.0.0.1/", "guest", "");
        assertThat(refusal(address, new SQLException("Too many connections", "08004", 1040)), containsString(ROOM));
        assertThat(refusal(address, new SQLException("Access denied", "42000", 1044)), containsString("GRANT ALL"));
        assertThat(refusal(address, new SQLException("Disk full", "HY000", 1021)), endsWith("Disk full"));
    }

    private static String refusal(Address address, SQLException e) {
        return Refusal.of(address, e).getMessage();
    }

    /** Which has no SQLSTATE of its own for it. */
    @Test
    void mariaDbRefusesByANumber() {
        var changed = new SQLException("Record has changed since last read in table 'lists'", "HY000", 1020);
        assertThat(Outcome.of(Ending.ROLLED_BACK, changed).said(), is("refused"));
    }
}
