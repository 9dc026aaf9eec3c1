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
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.hsqldb.lib.tar.TarReader;

/**
 * A hot backup of HSQLDB is corrupt if the first write to db.data since a checkpoint comes during the copy.
 *
 * <p>There is no crash. The cache is small, so that a few updates are enough to cause that write.
 */
public class HsqlHotBackup {
    private static final String COUNT = "SELECT COUNT(*) FROM t WHERE n >= 0";
    private static final int FLAGS_OFFSET = 28;
    private static final int SAVED_FLAG = 1 << 29;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(2); // 1 is for the bug
        });
        Path folder = Files.createTempDirectory("hsqldb-hot-backup");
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
        Path archive = Files.createDirectory(folder.resolve("archives")).resolve("backup.tar.gz");
        try (var writer = connect(folder.resolve("live"));
                var administrator = connect(folder.resolve("live"))) {
            fill(writer);
            execute(writer, "CHECKPOINT");
            var backup = new FutureTask<Void>(() -> {
                execute(administrator, "BACKUP DATABASE TO '" + archive + "' NOT BLOCKING");
                return null;
            });
            new Thread(backup).start();
            while (!backup.isDone() && bytesIn(archive.getParent()) < 100_000) Thread.sleep(1);
            execute(writer, "UPDATE t SET n = 1 WHERE id > 5700");
            backup.get();
            System.out.println("database: " + number(writer, COUNT) + " of 6000 rows");
            execute(writer, "SHUTDOWN");
        }
        Path restored = folder.resolve("restored");
        new TarReader(archive.toFile(), TarReader.EXTRACT_MODE, null, null, restored.toFile()).read();
        Path control = folder.resolve("control");
        copyTree(restored, control);
        try (var data = new RandomAccessFile(control.resolve("db.data").toFile(), "rw")) {
            data.seek(FLAGS_OFFSET);
            int flags = data.readInt();
            data.seek(FLAGS_OFFSET);
            data.writeInt(flags & ~SAVED_FLAG);
        }
        boolean corrupt = isCorrupt("backup", restored);
        isCorrupt("backup without the saved flag", control);
        return corrupt;
    }

    private static boolean isCorrupt(String label, Path restored) {
        try (var connection = connect(restored)) {
            long rows = number(connection, COUNT);
            System.out.println(label + ": " + rows + " of 6000 rows");
            execute(connection, "SHUTDOWN IMMEDIATELY");
            return rows != 6000;
        } catch (SQLException e) {
            System.out.println(label + ": " + e.getMessage());
            return true;
        }
    }

    /** Random values make the compression slow. */
    private static void fill(Connection connection) throws SQLException {
        execute(connection, "CREATE CACHED TABLE t (id INT PRIMARY KEY, n INT, v VARCHAR(4000))");
        var random = new Random(1);
        byte[] value = new byte[2000];
        try (var insert = connection.prepareStatement("INSERT INTO t VALUES (?, 0, ?)")) {
            for (int id = 1; id <= 6000; id++) {
                random.nextBytes(value);
                insert.setInt(1, id);
                insert.setString(2, HexFormat.of().formatHex(value));
                insert.executeUpdate();
            }
        }
    }

    private static long bytesIn(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    private static Connection connect(Path folder) throws SQLException {
        return DriverManager.getConnection("jdbc:hsqldb:file:" + folder + "/db;hsqldb.cache_rows=100");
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
