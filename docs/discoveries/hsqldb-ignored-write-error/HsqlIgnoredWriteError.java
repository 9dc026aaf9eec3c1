//DEPS org.hsqldb:hsqldb:2.7.4
//JAVA 25+

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * HSQLDB acknowledges commits that it could not write to its log.
 *
 * <p>A child process has a limit on the size of its files, which fails writes as a full disk does. It needs bash.
 */
public class HsqlIgnoredWriteError {
    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(2); // 1 is for the bug
        });
        if (args.length > 0) {
            runChild(Path.of(args[0]));
            return;
        }
        Path folder = Files.createTempDirectory("hsqldb-ignored-write-error");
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
        try (var connection = connect(folder)) {
            execute(connection, "CREATE TABLE t (id INT PRIMARY KEY)");
            execute(connection, "SHUTDOWN");
        }
        List<String> command = new ArrayList<>(List.of("bash", "-c", "ulimit -f 64 && exec \"$@\"", "bash"));
        command.addAll(child(folder));
        new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        long acknowledged = Long.parseLong(Files.readString(folder.resolve("acknowledged")));
        try (var connection = connect(folder)) {
            long recovered = number(connection, "SELECT COUNT(*) FROM t");
            System.out.println(acknowledged + " commits were acknowledged, " + recovered + " were recovered");
            execute(connection, "SHUTDOWN");
            return recovered < acknowledged;
        }
    }

    /** Commits rows until the first error, and then ends without a shutdown. */
    private static void runChild(Path folder) throws Exception {
        Connection connection = connect(folder);
        int acknowledged = 0;
        try {
            for (; acknowledged < 5000; acknowledged++)
                execute(connection, "INSERT INTO t VALUES (" + acknowledged + ")");
        } finally {
            Files.writeString(folder.resolve("acknowledged"), String.valueOf(acknowledged));
            Runtime.getRuntime().halt(0);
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

    /** The command that runs this program as a child, whether it was started from its source or from classes. */
    private static List<String> child(Path folder) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                System.getProperty("jdk.launcher.sourcefile", "HsqlIgnoredWriteError"),
                folder.toString());
    }
}
