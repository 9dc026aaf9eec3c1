package driver;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/** The connections of a {@link JdbcEngine}. An idle one is in auto-commit mode. */
final class JdbcPool {
    /** Prepares a new connection. */
    @FunctionalInterface
    interface SetUp {
        void apply(Connection connection) throws SQLException;
    }

    private final String url;
    private final JdbcDialect dialect;
    private final SetUp setUp;
    private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
    private final Semaphore permits;

    /** A database that cannot isolate its transactions gets one at a time. */
    JdbcPool(String url, JdbcDialect dialect, SetUp setUp) throws SQLException {
        this.url = url;
        this.dialect = dialect;
        this.setUp = setUp;
        Connection first = dialect.connect(url);
        boolean isolated = prepare(first);
        permits = new Semaphore(isolated ? Integer.MAX_VALUE : 1, true);
        idle.add(first);
    }

    /** Returns whether its transactions are isolated. */
    private boolean prepare(Connection connection) throws SQLException {
        try {
            boolean isolated = dialect.isolate(connection);
            dialect.requestDurability(connection, url);
            setUp.apply(connection);
            return isolated;
        } catch (SQLException | RuntimeException e) {
            discard(connection, e);
            throw e;
        }
    }

    Lease lease() throws SQLException {
        permits.acquireUninterruptibly();
        try {
            Connection connection = idle.poll();
            if (connection == null) {
                connection = dialect.connect(url);
                prepare(connection);
            }
            return new Lease(connection);
        } catch (SQLException | RuntimeException e) {
            permits.release();
            throw e;
        }
    }

    void close() throws SQLException {
        while (!idle.isEmpty()) idle.remove().close();
        dialect.shutDown(url);
    }

    private static void discard(Connection connection, Exception cause) {
        try {
            connection.close();
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    /** One caller's use of a connection. Closing it rolls back an open transaction. */
    final class Lease implements AutoCloseable {
        private final Connection connection;
        private boolean inTransaction;

        private Lease(Connection connection) {
            this.connection = connection;
        }

        Connection connection() {
            return connection;
        }

        JdbcTable table() {
            return new JdbcTable(connection);
        }

        void begin() throws SQLException {
            if (inTransaction) return;
            inTransaction = true;
            connection.setAutoCommit(false);
        }

        /** Returns to auto-commit mode, without the changes that are not committed. */
        void end() throws SQLException {
            if (!inTransaction) return;
            connection.rollback();
            connection.setAutoCommit(true);
            inTransaction = false;
        }

        @Override
        public void close() throws SQLException {
            try {
                end();
                idle.add(connection);
            } catch (SQLException e) {
                discard(connection, e);
                throw e;
            } finally {
                permits.release();
            }
        }
    }
}
