//DEPS org.apache.derby:derby:10.17.1.0
//JAVA 25+

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Derby no longer boots after a kill in the rollback of a new table, and another in recovery. Needs Linux and strace. */
public class DerbyEmptyStub {
    private static final int KILLED = 128 + 9;
    private static final List<String> NO_KILL = List.of();

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(2); // 1 is for the bug
        });
        System.setProperty("derby.stream.error.method", "java.io.OutputStream.nullOutputStream");
        if (args.length > 1 && args[0].equals("child")) {
            runChild(args[1], List.of(args).subList(2, args.length));
            return;
        }
        boolean control = List.of(args).equals(List.of("control"));
        if (args.length > 0 && !control) throw new IllegalArgumentException("the only argument is: control");
        Path folder = Files.createTempDirectory("derby-empty-stub").toRealPath();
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
        String url = "jdbc:derby:" + folder.resolve("db");
        Path stub = folder.resolve("db/seg0/d4a0.dat"); // of the second table in a new database
        run(NO_KILL, url + ";create=true", "CREATE TABLE t (id INT)", "INSERT INTO t VALUES 1");
        // The table exists, so Derby rolls this back. The control is killed after the write of the stub.
        run(killBefore(control ? "fsync,fdatasync" : "write,pwrite64", 1, stub), url, "CREATE TABLE t (id INT)");
        run(killBefore("write", 2, folder.resolve("db/log/log1.dat")), url);
        System.out.println("the stub has " + Files.size(stub) + " bytes; the table's file exists: "
                + Files.exists(stub.resolveSibling("c4a0.dat")));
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
            SQLException cause = e;
            while (cause.getNextException() != null) {
                cause = cause.getNextException();
                System.out.printf("opening: %s %.120s%n", cause.getSQLState(), cause.getMessage());
            }
            if (e.getNextException() == null) throw new IllegalStateException("not a failure to boot", e);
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
                System.getProperty("jdk.launcher.sourcefile", "DerbyEmptyStub"),
                "child",
                url));
        command.addAll(List.of(statements));
        int exitCode = new ProcessBuilder(command).inheritIO().start().waitFor();
        int expected = kill.isEmpty() ? 0 : KILLED;
        if (exitCode != expected) throw new IOException("the child exited with " + exitCode + ", expected " + expected);
    }
}
