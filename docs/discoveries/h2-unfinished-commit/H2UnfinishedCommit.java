//DEPS com.h2database:h2:2.5.252
//JAVA 25+

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The recovery of H2 does not finish a commit that a crash has interrupted. No file is edited here. */
public class H2UnfinishedCommit {
    private static final int ROWS = 100_000;
    private static final int PATIENCE_SECONDS = 5;

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(2); // 1 is for the bug
        });
        if (args.length > 1 && args[0].equals("child")) {
            runChild(args[1], Boolean.parseBoolean(args[2]));
            return;
        }
        boolean control = List.of(args).equals(List.of("control"));
        if (args.length > 0 && !control) throw new IllegalArgumentException("the only argument is: control");
        Path folder = Files.createTempDirectory("h2-unfinished-commit").toRealPath();
        boolean shown;
        try {
            shown = showsBug(folder, control);
        } finally {
            try (var paths = Files.walk(folder)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) Files.delete(path);
            }
        }
        Runtime.getRuntime().halt(shown ? 1 : 0); // skips H2's shutdown hook, since the UPDATE may still run
    }

    private static boolean showsBug(Path folder, boolean control) throws Exception {
        String url = "jdbc:h2:" + folder.resolve("db");
        var child = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                System.getProperty("jdk.launcher.sourcefile", "H2UnfinishedCommit"),
                "child",
                url,
                String.valueOf(control));
        if (child.inheritIO().start().waitFor() != 0) throw new IOException("the child failed");
        int updated = 0;
        for (String opening : List.of("the recovery", "a reopening")) {
            try (var connection = DriverManager.getConnection(url)) {
                updated = number(connection, "SELECT SUM(n) FROM t");
                System.out.println("after " + opening + ": " + updated + " of " + ROWS + " rows are updated");
            }
        }
        return updateHangs(url) || (updated != 0 && updated != ROWS);
    }

    private static boolean updateHangs(String url) throws Exception {
        Connection connection = DriverManager.getConnection(url);
        var update = start(connection, "UPDATE t SET n = 2 WHERE id = " + ROWS);
        try {
            update.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            connection.close();
            return false;
        } catch (TimeoutException e) {
            System.out.println("an UPDATE of the last row has not returned after " + PATIENCE_SECONDS + " s");
            return true;
        }
    }

    /** Saves and halts once another connection sees the commit. The control waits until COMMIT has returned. */
    private static void runChild(String url, boolean control) throws Exception {
        try (var writer = DriverManager.getConnection(url);
                var reader = DriverManager.getConnection(url)) {
            execute(
                    writer,
                    "CREATE TABLE t (id INT PRIMARY KEY, n INT) AS SELECT x, 0 FROM SYSTEM_RANGE(1, " + ROWS + ")");
            writer.setAutoCommit(false);
            execute(writer, "UPDATE t SET n = 1");
            execute(reader, "CHECKPOINT SYNC");
            String firstRow = "SELECT n FROM t WHERE id = 1";
            if (number(reader, firstRow) != 0) throw new IllegalStateException("an uncommitted change is visible");
            var commit = start(writer, "COMMIT");
            do {
                Thread.sleep(10);
            } while (!commit.isDone() && number(reader, firstRow) == 0);
            if (control || commit.isDone()) commit.get();
            execute(reader, "CHECKPOINT SYNC");
            Runtime.getRuntime().halt(0);
        }
    }

    private static FutureTask<Boolean> start(Connection connection, String sql) {
        var task = new FutureTask<>(() -> execute(connection, sql));
        Thread.ofPlatform().start(task);
        return task;
    }

    private static boolean execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return statement.execute(sql);
        }
    }

    private static int number(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getInt(1);
        }
    }
}
