//DEPS org.apache.derby:derby:10.17.1.0
//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;

/**
 * In-place compression leaves one page too many in the file. After a power loss, redo trusts that page's old version.
 *
 * <p>It needs Linux and root, to mount a file system image.
 */
public class DerbyStalePage {
    private static final int ROWS = 20;
    private static final int PAGE_BYTES = 4096;

    private enum Variant {
        NO_TRUNCATE_END,
        STALE_PAGE_CUT_OFF,
        TRUNCATE_END
    }

    public static void main(String[] args) {
        int exitCode;
        try {
            exitCode = showsBug(Files.createTempDirectory("derby-stale-page")) ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        System.exit(exitCode);
    }

    private static boolean showsBug(Path folder) throws IOException, SQLException {
        System.setProperty("derby.stream.error.file", folder + "/derby.log");
        try {
            runControl(folder, Variant.NO_TRUNCATE_END);
            if (!losesRows(folder, Variant.TRUNCATE_END)) return false;
            // Only now, as a release without the bug may have no page to spare.
            runControl(folder, Variant.STALE_PAGE_CUT_OFF);
            return true;
        } finally {
            try (var files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
            }
        }
    }

    private static void runControl(Path folder, Variant variant) throws IOException, SQLException {
        if (losesRows(folder, variant)) throw new IllegalStateException("a control loses rows: " + variant);
    }

    private static boolean losesRows(Path folder, Variant variant) throws IOException, SQLException {
        Path image = folder.resolve(variant + ".img");
        Path imageAfterPowerLoss = folder.resolve(variant + "-after.img");
        run("mkfs.ext4", "-q", "-b", "4096", image.toString(), "64M");
        try (var database = Database.mount(image)) {
            Path tableFile = createCompressedTable(database, variant != Variant.NO_TRUNCATE_END);
            database.shutDown();
            if (variant == Variant.STALE_PAGE_CUT_OFF) {
                try (var file = new RandomAccessFile(tableFile.toFile(), "rw")) {
                    file.setLength(file.length() - PAGE_BYTES);
                }
            }
            run("sync", "-f", tableFile.toString());
            try (var connection = database.connect("");
                    var statement = connection.createStatement()) {
                insertRows(statement);
                if (countRows(statement, "NULL") != ROWS) throw new IllegalStateException("rows are missing early");
                // The copy lacks what is only in the page cache of the mounted file system.
                run("cp", image.toString(), imageAfterPowerLoss.toString());
            }
        }
        try (var database = Database.mount(imageAfterPowerLoss);
                var connection = database.connect("");
                var statement = connection.createStatement()) {
            long inTable = countRows(statement, "NULL");
            long inIndex = countRows(statement, "by_id");
            System.out.printf(
                    "%s: %d rows committed, %d in the table, %d in its index%n", variant, ROWS, inTable, inIndex);
            return inTable < ROWS;
        }
    }

    /** Fills, empties and compresses a table. Returns its file. */
    private static Path createCompressedTable(Database database, boolean truncateEnd) throws SQLException {
        try (var connection = database.connect(";create=true");
                var statement = connection.createStatement()) {
            statement.execute("CREATE TABLE item (id INT, padding VARCHAR(900))");
            statement.execute("CREATE INDEX by_id ON item (id)");
            insertRows(statement);
            statement.execute("DELETE FROM item");
            statement.execute("CALL SYSCS_UTIL.SYSCS_INPLACE_COMPRESS_TABLE('APP', 'ITEM', 1, 0, %d)"
                    .formatted(truncateEnd ? 1 : 0));
            long container = queryNumber(statement, """
                SELECT conglomeratenumber FROM sys.sysconglomerates NATURAL JOIN
                (SELECT tableid FROM sys.systables WHERE tablename = 'ITEM') t WHERE NOT isindex
                """);
            return database.root().resolve("db/seg0/c%x.dat".formatted(container));
        }
    }

    /** Each row is a commit. */
    private static void insertRows(Statement statement) throws SQLException {
        try (var insert = statement.getConnection().prepareStatement("INSERT INTO item VALUES (?, ?)")) {
            insert.setString(2, "x".repeat(900));
            for (int id = 0; id < ROWS; id++) {
                insert.setInt(1, id);
                insert.executeUpdate();
            }
        }
    }

    /** The index NULL forces a scan of the table. */
    private static long countRows(Statement statement, String index) throws SQLException {
        return queryNumber(statement, "SELECT COUNT(id) FROM item --DERBY-PROPERTIES index=" + index + "\n");
    }

    private static long queryNumber(Statement statement, String query) throws SQLException {
        try (var rows = statement.executeQuery(query)) {
            if (!rows.next()) throw new IllegalStateException("no row: " + query);
            return rows.getLong(1);
        }
    }

    private static void run(String... command) throws IOException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) throw new IOException(command[0] + ": " + output);
    }

    /** A database on its own real ext4, with default options. */
    private record Database(Path root) implements AutoCloseable {
        static Database mount(Path image) throws IOException {
            Path root = Files.createDirectory(Path.of(image + ".mounted"));
            run("mount", "-o", "loop", image.toString(), root.toString());
            return new Database(root);
        }

        Connection connect(String attributes) throws SQLException {
            return DriverManager.getConnection("jdbc:derby:" + root.resolve("db") + attributes);
        }

        void shutDown() throws SQLException {
            try {
                connect(";shutdown=true").close();
            } catch (SQLException e) {
                // Derby reports a clean shutdown with this state.
                if (!"08006".equals(e.getSQLState())) throw e;
            }
        }

        @Override
        public void close() throws IOException, SQLException {
            try {
                shutDown();
            } finally {
                run("umount", "-l", root.toString());
            }
        }
    }
}
