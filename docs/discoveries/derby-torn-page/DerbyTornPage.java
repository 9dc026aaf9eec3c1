//DEPS org.apache.derby:derby:10.17.1.0
//JAVA 25+

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Comparator;

/**
 * Derby does not boot if a power loss lets only some blocks of a data page reach the disk.
 *
 * <p>The crash state is built by hand. It has the files from before a checkpoint, and the first 4 KiB block that this
 * checkpoint changes in the table. The settings are the defaults, which give this table pages of 32 KiB.
 */
public class DerbyTornPage {
    private static final int PAGE_BYTES = 32768;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(2); // 1 is for the bug
        });
        Path folder = Files.createTempDirectory("derby-torn-page");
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
        System.setProperty(
                "derby.stream.error.file", folder.resolve("derby.log").toString());
        Path live = folder.resolve("live");
        Path crashed = folder.resolve("crashed");
        try (var connection = DriverManager.getConnection("jdbc:derby:" + live + ";create=true")) {
            execute(connection, "CREATE TABLE t (v VARCHAR(10000))");
            execute(connection, "INSERT INTO t VALUES ('old')");
            long container = number(connection, "SELECT MAX(conglomeratenumber) FROM sys.sysconglomerates");
            String table = "seg0/c" + Long.toHexString(container) + ".dat";
            execute(connection, "CALL SYSCS_UTIL.SYSCS_CHECKPOINT_DATABASE()");
            execute(connection, "UPDATE t SET v = 'new'");
            copyTree(live, crashed);
            copyTree(live, folder.resolve("control"));
            execute(connection, "CALL SYSCS_UTIL.SYSCS_CHECKPOINT_DATABASE()");

            byte[] before = Files.readAllBytes(crashed.resolve(table));
            byte[] after = Files.readAllBytes(live.resolve(table));
            System.arraycopy(after, PAGE_BYTES, before, PAGE_BYTES, 4096); // page 0 is the file's header
            Files.write(crashed.resolve(table), before);
        }
        return recovers("page not written", folder.resolve("control")) && !recovers("page partly written", crashed);
    }

    private static boolean recovers(String label, Path database) {
        try (var connection = DriverManager.getConnection("jdbc:derby:" + database)) {
            long rows = number(connection, "SELECT COUNT(*) FROM t WHERE v = 'new'");
            System.out.println(label + ": " + rows + " of 1 rows");
            return rows == 1;
        } catch (SQLException e) {
            SQLException cause = e.getNextException() == null ? e : e.getNextException();
            String message = cause.getMessage().replaceAll("(?s), expected=.*", "");
            System.out.println(label + ": " + cause.getSQLState() + " " + message);
            return false;
        }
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
