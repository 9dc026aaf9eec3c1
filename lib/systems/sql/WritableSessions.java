package systems.sql;

import driver.NotTaken;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import kit.Patience;
import kit.Unchecked;
import kit.verdict.RequestOutcome;
import systems.database.Session;
import workload.Connector;

/** Connects to a node once it takes writes. */
record WritableSessions(SqlCluster cluster) implements Connector<Session> {
    private static final Duration POLL = Duration.ofMillis(100);
    /** Asking again on the same connection costs a replica less than a new login. */
    private static final Duration PROMOTION_WAIT = Duration.ofSeconds(1);
    /** As in a pool. PostgreSQL's shutdown by SIGTERM waits for the end of all connections. */
    private static final Duration CONNECTION_LIFE = Duration.ofSeconds(2);
    /** The driver's own limit for a statement comes first. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Override
    public Session connect(int node) throws SQLException, NotTaken {
        try {
            return onceWritable(node, cluster.open(node));
        } catch (SQLException e) {
            cluster.c.trail().failedRequests().add(RequestOutcome.of(e), "" + e.getMessage());
            throw e;
        }
    }

    private Session onceWritable(int node, Connection connection) throws SQLException, NotTaken {
        try {
            var patience = Patience.of(PROMOTION_WAIT);
            while (!cluster.server.takesWrites(connection)) {
                if (patience.isOver()) throw new NotTaken("it takes no writes");
                patience.pause(POLL);
            }
            return cluster.session(connection, node);
        } catch (SQLException | NotTaken | RuntimeException e) {
            Unchecked.quietly(connection::close);
            throw e;
        }
    }

    @Override
    public Duration timeout() {
        return TIMEOUT;
    }

    @Override
    public boolean isOpen(Session session) {
        return session.isOpen() && session.age().compareTo(CONNECTION_LIFE) < 0;
    }

    /** JDBC reports a failed request by a checked exception, so any other one is the driver's error. */
    @Override
    public boolean isFatal(Throwable error) {
        return error instanceof RuntimeException || error instanceof Error;
    }
}
