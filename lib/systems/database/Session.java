package systems.database;

import history.transactions.Ending;
import history.transactions.Level;
import history.transactions.TransactionRecorder;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import kit.SetupError;
import kit.Unchecked;

/** A client with a connection of its own, who does one transaction at a time. */
public final class Session implements AutoCloseable {
    /** What is done between BEGIN and COMMIT. */
    @FunctionalInterface
    public interface Work {
        void in(Attempt transaction) throws SQLException;
    }

    private final Connection connection;
    private final Dialect dialect;
    private final String schema;
    private final int client;
    private final Consumer<SQLException> errors;
    private final String name;
    private final long openedNanos = System.nanoTime();
    private Level level = Level.READ_COMMITTED;

    /** @param client by which the judge knows it */
    public Session(Connection connection, Dialect dialect, String schema, int client, Consumer<SQLException> errors)
            throws SQLException {
        this.errors = errors;
        this.connection = connection;
        this.dialect = dialect;
        this.schema = schema;
        this.client = client;
        name = dialect.nameOf(connection, schema + "-" + client);
        connection.setAutoCommit(false);
    }

    /** By which the server knows it. */
    String name() {
        return name;
    }

    /** Whether its server still talks with it, as far as the last answer told. */
    public boolean isOpen() {
        return Unchecked.orElse(false, () -> !connection.isClosed());
    }

    /** The time since it was opened. */
    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - openedNanos);
    }

    Attempt begin(Level level, TransactionRecorder recorder, String prefix) throws SQLException {
        open(level);
        return new Attempt(connection, dialect, recorder, client, prefix, errors);
    }

    private void open(Level asked) throws SQLException {
        level = asked;
        if (dialect == Dialect.MYSQL) connection.setCatalog(schema); // a replica may lack it when the session begins
        execute(dialect.opening(level, schema, name, connection.getMetaData().getDatabaseMajorVersion()));
    }

    private void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Statements outside of what is judged, such as those that make tables. @throws SetupError when one fails */
    public void prepare(String... statements) {
        Outcome outcome = transact(Level.READ_COMMITTED, t -> {
            for (String sql : statements) t.update(sql);
        });
        if (!outcome.isCommitted()) throw new SetupError("cannot create the case's tables: " + outcome);
    }

    /** The first column of what a query finds, in a transaction of its own. @throws SetupError when it fails */
    public List<Object> ask(String sql) {
        List<Object> found = new ArrayList<>();
        Outcome outcome = transact(Level.READ_COMMITTED, t -> found.addAll(t.column(sql)));
        if (!outcome.isCommitted()) throw new SetupError("the case cannot look up what is there: " + outcome);
        return found;
    }

    /** As {@link #ask}, of whole numbers. */
    public List<Long> numbers(String sql) {
        return ask(sql).stream().map(found -> ((Number) found).longValue()).toList();
    }

    /** One transaction. An error of the server ends it, and is told as its outcome. */
    public Outcome transact(Level level, Work work) {
        return transact(level, new TransactionRecorder(), work);
    }

    /** As {@link #transact(Level, Work)}, taken down for a judge. */
    public Outcome transact(Level level, TransactionRecorder recorder, Work work) {
        return transactAs(client, level, recorder, work);
    }

    /** For a client that keeps its id in the history from one session to the next. */
    Outcome transactAs(int id, Level level, TransactionRecorder recorder, Work work) {
        return attempt(id, level, recorder, work, Attempt::commit);
    }

    /** The same, but the client changes his mind before COMMIT. */
    public Outcome giveUp(Level level, Work work) {
        return attempt(client, level, new TransactionRecorder(), work, Attempt::rollBack);
    }

    /** The same, but the client dies before COMMIT: his connection is gone without a word. */
    public void die(Level level, Work work) {
        attempt(
                client,
                level,
                new TransactionRecorder(),
                t -> {
                    work.in(t);
                    connection.abort(Runnable::run);
                },
                Attempt::rollBack);
    }

    private Outcome attempt(
            int id, Level level, TransactionRecorder recorder, Work work, Function<Attempt, Outcome> end) {
        var attempt = new Attempt(connection, dialect, recorder, id, "", errors);
        try {
            open(level);
            work.in(attempt);
            return end.apply(attempt);
        } catch (SQLException e) {
            return attempt.failed(e);
        }
    }

    /** Sends statements outside of any transaction. It is not for a connection that a pooler lends. */
    public Outcome outside(String... statements) {
        try {
            unwrapped(statements);
            return Outcome.of(Ending.COMMITTED);
        } catch (SQLException e) {
            errors.accept(e);
            return Outcome.of(Ending.UNKNOWN, e);
        }
    }

    /** One statement outside of any transaction, on a connection that no pooler lends; the rest is in another one. */
    void alone(String sql) throws SQLException {
        unwrapped(sql);
        open(level);
    }

    private void unwrapped(String... statements) throws SQLException {
        connection.setAutoCommit(true);
        try {
            execute(dialect.use.formatted(schema, name));
            for (String sql : statements) execute(sql);
        } finally {
            if (isOpen()) connection.setAutoCommit(false);
        }
    }

    /** What was not committed is rolled back. */
    @Override
    public void close() {
        Unchecked.quietly(connection::close);
    }
}
