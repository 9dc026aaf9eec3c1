package systems.database;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.reflect.Reflection;
import deploy.Deployment;
import hunt.Obstacle;
import hunt.Obstacle.Way;
import hunt.RefusalTable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import systems.products.postgres.PostgresDriver;

/** Each row has its own PostgreSQL. An obstacle knows an operation by a part of its SQL. */
@Tag("long")
class SqlRefusalsTest {
    private static final List<String> OPERATIONS = List.of(
            "on conflict",
            "rollback to savepoint",
            " join lists",
            "delete from",
            "prepare transaction",
            "commit prepared",
            " add table ",
            "peek_binary_changes");
    private static final String SCHEMA_CHANGE = "schema change";

    @TempDir
    private Path folder;

    /** A row costs seconds, so the optional workloads run only with {@code ALL_REFUSALS}. */
    @TestFactory
    Stream<DynamicTest> workloads() {
        return Stream.of(
                        dynamicTest("lists", this::lists),
                        dynamicTest("schema changes and rows", this::schemaChangesAndRows),
                        dynamicTest("backups", this::backups),
                        dynamicTest("change feed", this::changeFeed))
                .limit(RefusalTable.ALL_WAYS ? Long.MAX_VALUE : 1);
    }

    private void lists() {
        RefusalTable table = table("");
        table.row("on conflict", "commits.are-whole-and-durable").awaiting(60);
        table.row("rollback to savepoint", "read-committed.is-kept").awaiting(60);
        table.row(" join lists", "read-committed.is-kept").awaiting(60);
        table.verify();
    }

    private void schemaChangesAndRows() {
        RefusalTable table = table("schema-changes=on");
        table.row(SCHEMA_CHANGE, "index.finds-every-row", "index.finds-nothing-else")
                .awaiting(10)
                .neverIgnored();
        table.row("delete from", "rows.are-as-committed");
        table.row("prepare transaction", "prepared.end-as-decided").neverIgnored();
        table.row("commit prepared", "prepared.end-as-decided").awaiting(1);
        table.verify();
    }

    private void backups() {
        RefusalTable table = table("backup=on");
        table.row("take", "restored.has-one-moment", "restored.has-what-was-committed-before")
                .awaiting(1)
                .neverIgnored();
        table.verify();
    }

    private void changeFeed() {
        RefusalTable table = table("change-feed=on");
        table.row(" add table ", "feed.misses-no-row");
        table.row("peek_binary_changes", "feed.misses-no-row", "feed.repeats-nothing")
                .awaiting(1);
        table.verify();
    }

    private RefusalTable table(String workload) {
        return new RefusalTable(
                        folder.resolve("with-" + StringUtils.substringBefore(workload, "=")),
                        "isolation=read-committed " + workload,
                        (c, obstacle, _) -> {
                            var deployment = Deployment.local(c);
                            Path data = c.workspace().freshDataFolder("primary");
                            deployment.useFolders(List.of(data));
                            var postgres = new PostgresDriver(c, deployment, Optional.empty(), PostgresDriver.FEED);
                            var cluster = new DatabaseCluster(
                                    c,
                                    deployment,
                                    List.of(postgres.primary(data)),
                                    sound -> obstructed(sound, obstacle));
                            Driver refusing = obstacle.before(Driver.class, postgres);
                            cluster.start(Reflection.newProxy(
                                    Driver.class,
                                    (_, method, arguments) -> Obstacle.invoke(
                                            method.getName().matches("take|restore") ? refusing : postgres,
                                            method,
                                            arguments)));
                            return cluster.huntTarget();
                        })
                .twoAtATime();
    }

    private static Connection obstructed(Connection sound, Obstacle obstacle) {
        var filter = new Filter(sound, obstacle);
        return Reflection.newProxy(Connection.class, (_, method, arguments) -> {
            if (method.getName().equals("prepareStatement")) arguments[0] = filter.pass((String) arguments[0]);
            Object result = Obstacle.invoke(sound, method, arguments);
            if (!method.getName().equals("createStatement")) return result;
            return Reflection.newProxy(Statement.class, (_, call, sql) -> {
                if (call.getName().startsWith("execute")) sql[0] = filter.pass((String) sql[0]);
                return Obstacle.invoke(result, call, sql);
            });
        });
    }

    private static final class Filter {
        private final Connection connection;
        private final Obstacle obstacle;
        private String previous = "";

        Filter(Connection connection, Obstacle obstacle) {
            this.connection = connection;
            this.obstacle = obstacle;
        }

        /** Returns the statement that the server gets. */
        String pass(String sql) throws SQLException {
            String operation = previous.startsWith("set lock_timeout")
                    ? SCHEMA_CHANGE
                    : OPERATIONS.stream().filter(sql::contains).findFirst().orElse("other");
            previous = sql;
            if (!obstacle.stops(operation)) return sql;
            if (obstacle.way() == Way.REJECTS) throw new SQLException("not supported", "0A000");
            if (obstacle.way() == Way.NEVER_ANSWERS) {
                connection.close();
                throw new SQLException("no answer", "08006");
            }
            String nothing = " from lists where false" + " and name = ?".repeat(StringUtils.countMatches(sql, '?'));
            return (sql.startsWith("select") ? "select name" : "delete") + nothing;
        }
    }
}
