//DEPS org.hsqldb:hsqldb:2.7.4
//JAVA 25+

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** HSQLDB with a compressed script no longer opens after one kill. Needs Linux and strace. */
public class HsqlLostProperties {
    private static final int KILLED = 128 + 9;
    private static final List<String> NO_KILL = List.of();

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(2); // 1 is for the bug
        });
        if (args.length > 1 && args[0].equals("child")) {
            runChild(args[1], List.of(args).subList(2, args.length));
            return;
        }
        boolean control = List.of(args).equals(List.of("control"));
        if (args.length > 0 && !control) throw new IllegalArgumentException("the only argument is: control");
        Path folder = Files.createTempDirectory("hsqldb-lost-properties").toRealPath();
        boolean shown;
        try {
            shown = showsBug(folder, control);
        } finally {
            try (var paths = Files.walk(folder)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) Files.delete(path);
            }
        }
        System.exit(shown ? 1 : 0);
    }

    private static boolean showsBug(Path folder, boolean control) throws IOException, InterruptedException {
        String url =
                "jdbc:hsqldb:file:" + folder + "/db;hsqldb.lock_file=false;hsqldb.script_format=" + (control ? 0 : 3);
        run(NO_KILL, url, "CREATE TABLE t (id INT)", "INSERT INTO t VALUES 1", "SHUTDOWN");
        run(killBefore("/^rename", 1, folder.resolve("db.properties.new")), url, "INSERT INTO t VALUES 2");
        System.out.println("db.properties exists: " + Files.exists(folder.resolve("db.properties")));
        boolean firstOpeningFails = !hasRow(url);
        return firstOpeningFails && !hasRow(url);
    }

    private static boolean hasRow(String url) {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT id FROM t")) {
            boolean found = rows.next();
            System.out.println("opening: the committed row is " + (found ? "there" : "missing"));
            return found;
        } catch (SQLException e) {
            System.out.println("opening: " + e.getMessage().replaceAll("[^ -~]", "?"));
            return false;
        }
    }

    private static void runChild(String url, List<String> statements) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            for (String sql : statements) statement.execute(sql);
            Runtime.getRuntime().halt(0);
        }
    }

    /** A command prefix that sends SIGKILL just before the nth of these system calls on the file. */
    private static List<String> killBefore(String calls, int nth, Path file) {
        String injection = "inject=" + calls + ":signal=KILL:when=" + nth;
        return List.of("strace", "-f", "-o", "/dev/null", "-P", file.toString(), "-e", injection);
    }

    /** Runs the statements in a child process, which halts after the last one unless it is killed. */
    private static void run(List<String> kill, String url, String... statements)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(kill);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                System.getProperty("jdk.launcher.sourcefile", "HsqlLostProperties"),
                "child",
                url));
        command.addAll(List.of(statements));
        int exitCode = new ProcessBuilder(command).inheritIO().start().waitFor();
        int expected = kill.isEmpty() ? 0 : KILLED;
        if (exitCode != expected) throw new IOException("the child exited with " + exitCode + ", expected " + expected);
    }
}
