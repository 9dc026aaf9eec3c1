package systems.database;

import driver.NotTaken;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kit.Unchecked;
import org.apache.commons.lang3.function.FailableFunction;
import workload.Op;

/** A connection whose client begins and ends transactions in SQL, as two-phase commit and some DDL require. */
public final class Statements implements AutoCloseable {
    private final Connection connection;
    private final Dialect dialect;
    private final Consumer<SQLException> errors;

    /** Statements that set a workload up or end it. They must be safe to repeat. */
    record Administer(List<String> statements) implements Op.Write<Statements, Void> {
        @Override
        public Void send(Statements sql) throws SQLException {
            sql.execute(statements);
            return null;
        }
    }

    private Statements(Connection connection, Dialect dialect, Consumer<SQLException> errors) {
        this.connection = connection;
        this.dialect = dialect;
        this.errors = errors;
    }

    static Statements on(Connection connection, Dialect dialect, String schema, Consumer<SQLException> errors)
            throws SQLException {
        var sql = new Statements(connection, dialect, errors);
        try {
            sql.execute(dialect.use.formatted(schema, schema));
            return sql;
        } catch (SQLException e) {
            sql.close();
            throw e;
        }
    }

    Dialect dialect() {
        return dialect;
    }

    /** Returns the number of rows that the statement has matched. */
    public int execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
            return statement.getUpdateCount();
        } catch (SQLException e) {
            errors.accept(e);
            throw e;
        }
    }

    void execute(List<String> statements) throws SQLException {
        for (String sql : statements) execute(sql);
    }

    public <T> List<T> query(String sql, FailableFunction<ResultSet, T, SQLException> reader) throws SQLException {
        try (var statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<T> found = new ArrayList<>();
            while (rows.next()) found.add(reader.apply(rows));
            return found;
        } catch (SQLException e) {
            errors.accept(e);
            throw e;
        }
    }

    /** Gives up a transaction before its commit, by closing the connection. */
    NotTaken abandon(SQLException cause) {
        close();
        return new NotTaken(cause.getSQLState() + ": " + cause.getMessage());
    }

    boolean isOpen() {
        return Unchecked.orElse(false, () -> !connection.isClosed());
    }

    @Override
    public void close() {
        Unchecked.quietly(connection::close);
    }
}
