//DEPS org.apache.derby:derby:10.17.1.0
//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Comparator;

/**
 * Recovery does not sync the pages that a killed process wrote. A later power loss undoes a commit.
 *
 * <p>It needs Linux and root, to mount a file system image.
 */
public class DerbyUnsyncedRecovery {
    /** At most two rows fit a page, and the default cache has 1000 pages. */
    private static final int FILLER_ROWS = 5000;

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("derby-unsynced-recovery");
        System.setProperty(
                "derby.stream.error.file", folder.resolve("derby.log").toString());
        int exitCode;
        try {
            if (losesCommit(folder.resolve("control"), true))
                throw new IllegalStateException("the control also loses the commit");
            exitCode = losesCommit(folder.resolve("test"), false) ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean losesCommit(Path folder, boolean syncAfterKill) throws IOException, SQLException {
        try (Disk disk = Disk.create(Files.createDirectory(folder))) {
            String root = disk.root().toString();
            createTables(disk.root());
            Disk.run("sync", "-f", root);
            Disk.run(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Dderby.stream.error.file=" + folder.resolve("derby.log"),
                    "-cp",
                    System.getProperty("java.class.path"),
                    CommitAndDie.class.getName(),
                    root);
            if (syncAfterKill) Disk.run("sync", "-f", root);
            String recovered = readAndShutDown(disk.root());
            if (!recovered.equals("new")) throw new IllegalStateException("the kill alone loses the commit");
            try (Disk crashed = disk.afterPowerLoss()) {
                String found = readAndShutDown(crashed.root());
                System.out.printf(
                        "sync after the kill %s: '%s' after recovery, '%s' after the power loss%n",
                        syncAfterKill, recovered, found);
                return !found.equals(recovered);
            }
        }
    }

    /** The child process. Its scan evicts the updated page, which Derby writes without a sync. */
    public static class CommitAndDie {
        public static void main(String[] args) throws SQLException {
            try (var connection = connect(Path.of(args[0]), "");
                    var statement = connection.createStatement()) {
                statement.executeUpdate("UPDATE item SET state = 'new'");
                try (var rows = statement.executeQuery("SELECT COUNT(*) FROM filler")) {
                    rows.next();
                }
                Runtime.getRuntime().halt(0);
            }
        }
    }

    private static void createTables(Path root) throws SQLException {
        try (var connection = connect(root, ";create=true");
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("CREATE TABLE item (state CHAR(3))");
            statement.execute("INSERT INTO item VALUES 'old'");
            statement.execute("CREATE TABLE filler (padding VARCHAR(1900))");
            try (var insert = connection.prepareStatement("INSERT INTO filler VALUES ?")) {
                insert.setString(1, "x".repeat(1900));
                for (int row = 0; row < FILLER_ROWS; row++) insert.executeUpdate();
            }
            connection.commit();
        }
        shutDown(root);
    }

    /** A scan without a condition may store a row estimate, and so get the file synced. */
    private static String readAndShutDown(Path root) throws SQLException {
        String state;
        try (var connection = connect(root, "");
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT state FROM item WHERE state <> ''")) {
            state = rows.next() ? rows.getString(1) : "no row";
        }
        shutDown(root);
        return state;
    }

    private static void shutDown(Path root) throws SQLException {
        try {
            connect(root, ";shutdown=true").close();
        } catch (SQLException e) {
            // Derby reports a clean shutdown with this state.
            if (!"08006".equals(e.getSQLState())) throw e;
        }
    }

    private static Connection connect(Path root, String attributes) throws SQLException {
        return DriverManager.getConnection("jdbc:derby:" + root.resolve("db") + attributes);
    }

    /** A real ext4 with default options. A copy of its image lacks what is only in its page cache. */
    private record Disk(Path image, Path root) implements AutoCloseable {
        static Disk create(Path folder) throws IOException {
            Path image = folder.resolve("before.img");
            run("mkfs.ext4", "-q", "-b", "4096", image.toString(), "128M");
            return mount(image, folder.resolve("before"));
        }

        Disk afterPowerLoss() throws IOException {
            Path copy = image.resolveSibling("after.img");
            run("cp", image.toString(), copy.toString());
            return mount(copy, root.resolveSibling("after"));
        }

        @Override
        public void close() throws IOException {
            run("umount", "-l", root.toString());
        }

        private static Disk mount(Path image, Path root) throws IOException {
            Files.createDirectory(root);
            run("mount", "-o", "loop", image.toString(), root.toString());
            return new Disk(image, root);
        }

        private static void run(String... command) throws IOException {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() != 0) throw new IOException(command[0] + ": " + output);
        }
    }
}
