//DEPS com.h2database:h2:2.5.252
//JAVA 25+

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;

/** H2 recovers a part of a transaction if the last save of its file ran beside that transaction. */
public class H2PartialTransaction {
    private static final int DATABASES = 6;
    private static final int ROWS = 50;
    private static final int CHECKPOINTS = 50;
    private static final List<String> TABLES = List.of("a", "b", "c");

    /** Held for each statement of the writer. Only the control also takes it for a checkpoint. */
    private static final Lock STATEMENT = new ReentrantLock(true);

    private static volatile boolean writing;

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(2); // 1 is for the bug
        });
        boolean control = List.of(args).equals(List.of("control"));
        if (args.length > 0 && !control) throw new IllegalArgumentException("the only argument is: control");
        Path folder = Files.createTempDirectory("h2-partial-transaction");
        Map<String, Integer> counts = new TreeMap<>();
        int damaged = 0;
        try {
            for (int i = 0; i < DATABASES; i++) {
                for (byte[] state : crashStates(folder.resolve("db" + i), control)) {
                    Files.write(folder.resolve("copy.mv.db"), state);
                    Set<String> symptoms = symptoms(folder.resolve("copy"));
                    symptoms.forEach(symptom -> counts.merge(symptom, 1, Integer::sum));
                    if (!symptoms.isEmpty()) damaged++;
                }
            }
        } finally {
            try (var paths = Files.walk(folder)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) Files.delete(path);
            }
        }
        counts.forEach((symptom, count) -> System.out.println(count + " times: " + symptom));
        System.out.println(damaged + " of " + DATABASES * CHECKPOINTS + " recoveries are damaged");
        System.exit(damaged > 0 ? 1 : 0);
    }

    /** The file after each checkpoint, as a kill would leave it. The write delay keeps H2's own saves away. */
    private static List<byte[]> crashStates(Path database, boolean control)
            throws SQLException, IOException, InterruptedException {
        String url = "jdbc:h2:" + database + ";WRITE_DELAY=600000;MAX_COMPACT_TIME=0";
        List<byte[]> states = new ArrayList<>();
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            for (String table : TABLES) {
                statement.execute("CREATE TABLE " + table + " (k VARCHAR PRIMARY KEY, n INT)");
                statement.execute(insertion(table, 0));
            }
            writing = true;
            Thread writer = Thread.ofPlatform().start(() -> write(url));
            for (int i = 0; i < CHECKPOINTS; i++) {
                Thread.sleep(1);
                if (control) STATEMENT.lock();
                try {
                    statement.execute("CHECKPOINT SYNC");
                } finally {
                    if (control) STATEMENT.unlock();
                }
                states.add(Files.readAllBytes(Path.of(database + ".mv.db")));
            }
            writing = false;
            writer.join();
        }
        return states;
    }

    /** Each transaction replaces the rows of each table, all with the same number. */
    private static void write(String url) {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (int n = 1; writing; n++) {
                for (String table : TABLES) {
                    execute(statement, "DELETE FROM " + table);
                    execute(statement, insertion(table, n));
                }
                execute(statement, "COMMIT");
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String insertion(String table, int number) {
        return "INSERT INTO " + table + " SELECT x, " + number + " FROM SYSTEM_RANGE(1, " + ROWS + ")";
    }

    private static void execute(Statement statement, String sql) throws SQLException {
        STATEMENT.lock();
        try {
            statement.execute(sql);
        } finally {
            STATEMENT.unlock();
        }
    }

    private static Set<String> symptoms(Path database) throws SQLException {
        Set<String> symptoms = new TreeSet<>();
        try (var connection = DriverManager.getConnection(
                        "jdbc:h2:" + database + ";LOCK_TIMEOUT=1;MAX_COMPACT_TIME=0;TRACE_LEVEL_FILE=0");
                var statement = connection.createStatement()) {
            if (hasUnfinishedCommit(connection)) return symptoms;
            List<Integer> first = numbers(statement, "SELECT n FROM " + TABLES.getFirst());
            for (String table : TABLES) {
                List<Integer> rows = numbers(statement, "SELECT n FROM " + table);
                if (rows.size() != ROWS || !rows.equals(first)) symptoms.add("a partial transaction");
                try {
                    if (!rows.equals(numbers(statement, "SELECT n FROM " + table + " WHERE k >= '0'")))
                        symptoms.add("the index differs from its table");
                } catch (SQLException e) {
                    symptoms.add("a scan fails with " + describe(e));
                }
            }
        }
        return symptoms;
    }

    /** Such a recovery is not checked: it meets another bug, which also leaves a partial transaction. */
    private static boolean hasUnfinishedCommit(Connection connection) throws SQLException {
        var session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
        var transactions = session.getDatabase().getStore().getTransactionStore();
        return !transactions.getOpenTransactions().isEmpty();
    }

    private static String describe(SQLException error) {
        return error.getErrorCode() + ", "
                + error.getMessage().split("[:;\"{]")[0].strip();
    }

    private static List<Integer> numbers(Statement statement, String query) throws SQLException {
        List<Integer> numbers = new ArrayList<>();
        try (var rows = statement.executeQuery(query)) {
            while (rows.next()) numbers.add(rows.getInt(1));
        }
        return numbers;
    }
}
