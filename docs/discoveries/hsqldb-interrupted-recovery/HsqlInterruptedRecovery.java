//DEPS org.hsqldb:hsqldb:2.7.4
//JAVA 25+

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;

/**
 * A process that dies during the recovery of HSQLDB leaves its cached tables corrupt. No file is edited here.
 */
public class HsqlInterruptedRecovery {
    private static final int FLAGS_OFFSET = 28;
    private static final int SAVED_FLAG = 1 << 29;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(2); // 1 is for the bug
        });
        if (args.length > 0) {
            runChild(Path.of(args[0]));
            return;
        }
        Path folder = Files.createTempDirectory("hsqldb-interrupted-recovery");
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
        Path crashed = folder.resolve("crashed");
        try (var connection = connect(crashed)) {
            execute(connection, "CREATE CACHED TABLE t (id INT PRIMARY KEY, n INT, v VARCHAR(4000))");
            execute(connection, "INSERT INTO t SELECT i, 0, SPACE(4000) FROM UNNEST(SEQUENCE_ARRAY(1, 6000, 1)) s(i)");
            execute(connection, "CHECKPOINT");
            // These changes do not fit into the cache, so pages of db.data are saved in db.backup and overwritten.
            execute(connection, "UPDATE t SET n = 1 WHERE MOD(id, 2) = 0");
            execute(connection, "SHUTDOWN IMMEDIATELY");
        }
        copyTree(crashed, folder.resolve("control"));
        if (!isIntact("undisturbed recovery", folder.resolve("control"))) return false;
        for (int attempt = 0; attempt < 5; attempt++) {
            Path copy = folder.resolve("attempt-" + attempt);
            copyTree(crashed, copy);
            Process recovery = new ProcessBuilder(child(copy)).inheritIO().start();
            try (var data = new RandomAccessFile(copy.resolve("db.data").toFile(), "r")) {
                while (recovery.isAlive() && !isMarkedSaved(data)) Thread.sleep(1);
            } finally {
                recovery.destroyForcibly().waitFor();
            }
            if (!isIntact("after a killed recovery", copy)) return true;
        }
        return false;
    }

    private static void runChild(Path folder) throws SQLException {
        connect(folder).close();
    }

    private static boolean isMarkedSaved(RandomAccessFile data) throws IOException {
        data.seek(FLAGS_OFFSET);
        return (data.readInt() & SAVED_FLAG) != 0;
    }

    private static boolean isIntact(String label, Path folder) {
        try (var connection = connect(folder)) {
            long rows = number(connection, "SELECT COUNT(*) FROM t WHERE n = 1 - MOD(id, 2)");
            System.out.println(label + ": " + rows + " of 6000 rows");
            execute(connection, "SHUTDOWN IMMEDIATELY");
            return rows == 6000;
        } catch (SQLException e) {
            System.out.println(label + ": " + e.getMessage());
            return false;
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

    /** The command that runs this program as a child, whether it was started from its source or from classes. */
    private static List<String> child(Path folder) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                System.getProperty("jdk.launcher.sourcefile", "HsqlInterruptedRecovery"),
                folder.toString());
    }
}
