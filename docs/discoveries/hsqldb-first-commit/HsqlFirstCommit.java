//DEPS org.hsqldb:hsqldb:2.7.4
//JAVA 25+

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Comparator;

/**
 * A power loss undoes the first commit after a checkpoint of HSQLDB, although its log was synced.
 *
 * <p>The crash state is built by hand. The commit ends by replacing db.properties, and syncs nothing after that. This
 * program undoes only that replacement, in a copy of the files.
 */
public class HsqlFirstCommit {
    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(2); // 1 is for the bug
        });
        Path folder = Files.createTempDirectory("hsqldb-first-commit");
        boolean shown;
        try {
            shown = showsBug(folder);
        } finally {
            try (var paths = Files.walk(folder)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) Files.delete(path);
            }
        }
        System.exit(shown ? 1 : 0);
    }

    private static boolean showsBug(Path folder) throws Exception {
        Path live = folder.resolve("live");
        Path crashed = folder.resolve("crashed");
        try (var connection = connect(live)) {
            execute(connection, "CREATE TABLE t (id INT PRIMARY KEY)");
            execute(connection, "CHECKPOINT");
            byte[] oldProperties = Files.readAllBytes(live.resolve("db.properties"));
            execute(connection, "INSERT INTO t VALUES (1)");
            System.out.println("the commit has returned");
            copyTree(live, crashed);
            Files.move(crashed.resolve("db.properties"), crashed.resolve("db.properties.new"));
            Files.write(crashed.resolve("db.properties"), oldProperties);
            execute(connection, "SHUTDOWN");
        }
        System.out.println("log: " + Files.readAllLines(crashed.resolve("db.log")));
        try (var connection = connect(crashed)) {
            long rows = number(connection, "SELECT COUNT(*) FROM t");
            System.out.println("rows after recovery: " + rows);
            execute(connection, "SHUTDOWN");
            return rows == 0;
        }
    }

    private static Connection connect(Path folder) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:hsqldb:file:" + folder + "/db;hsqldb.write_delay=false;hsqldb.lock_file=false");
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long number(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (var paths = Files.walk(from)) {
            for (Path path : paths.toList()) Files.copy(path, to.resolve(from.relativize(path)));
        }
    }
}
