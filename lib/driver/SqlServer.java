package driver;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** A replicated database that speaks the SQL of PostgreSQL or MySQL (docs/systems/replicated-sql.md). */
public interface SqlServer extends Server {
    /** Isolation levels across all nodes that take writes. Repeatable read stands for snapshot isolation. */
    enum Isolation {
        READ_COMMITTED,
        REPEATABLE_READ,
        SERIALIZABLE
    }

    /** What a server may claim. Breaking a claimed guarantee is a FAIL, and breaking another one a warning. */
    enum Guarantee {
        /** Acknowledged commits survive the loss of one node, and no deposed primary acknowledges any. */
        DURABLE_IN_FAILOVER,
        /** They survive when all nodes are killed at once. */
        DURABLE_IN_CRASH,
        /** They survive when all nodes lose power at once. */
        DURABLE_IN_POWER_LOSS,
        /** On any node that takes writes, a transaction sees all commits that were acknowledged before it began. */
        FRESH_READS
    }

    /** What an operator does for a server without automatic failover. */
    interface Operator {
        /** Makes one of these nodes the primary, and the others its replicas. The call is repeated until it returns. */
        void promote(List<Place> survivors) throws Exception;

        /** Prepares the files of a former primary, which is down, so that it starts as a replica. */
        void rejoin(Place node, Place primary) throws Exception;
    }

    /** The {@code jdbc:postgresql:} or {@code jdbc:mariadb:} URL of this node alone, for a user who may create schemas. */
    String url(Place node);

    /** The strongest level that the server claims. It may depend on the node's {@link Place#choose choices}. */
    default Isolation isolation(Place node) {
        return Isolation.SERIALIZABLE;
    }

    /** The guarantees that the server claims with the node's choices. */
    default Set<Guarantee> guarantees(Place node) {
        return EnumSet.allOf(Guarantee.class);
    }

    /**
     * Whether a primary may show an unacknowledged commit that a failover then drops. PostgreSQL does so after a restart, even
     * with synchronous replication. Such a read is then a warning, and is left out of the isolation check.
     */
    default boolean showsUnreplicatedCommits() {
        return false;
    }

    /** False if all nodes take writes. */
    default boolean hasSinglePrimary() {
        return true;
    }

    /** The size of a cluster. */
    default int nodes() {
        return 3;
    }

    /** Empty for a server that fails over by itself. */
    default Optional<Operator> operator() {
        return Optional.empty();
    }

    /** Whether the node of this connection takes writes now. By default it does unless it is read-only. */
    default boolean takesWrites(Connection node) throws SQLException {
        boolean postgres = node.getMetaData().getURL().startsWith("jdbc:postgresql:");
        try (var statement = node.createStatement();
                var rows =
                        statement.executeQuery(postgres ? "show transaction_read_only" : "select @@global.read_only")) {
            return rows.next() && Set.of("off", "0").contains(rows.getString(1).toLowerCase(Locale.ROOT));
        }
    }

    /** Opens a connection on which each request has five seconds. */
    default Connection open(Place node) throws SQLException {
        String url = url(node);
        String limit = url.startsWith("jdbc:postgresql:") ? "5" : "5000";
        var properties = new Properties();
        properties.putAll(Map.of("connectTimeout", limit, "socketTimeout", limit, "prepareThreshold", "0"));
        return DriverManager.getConnection(url, properties);
    }

    /** Databases advertise their own addresses, so partitions use a private network and no proxies. */
    @Override
    default List<String> peerPorts() {
        return List.of();
    }

    @Override
    default Told tell(Place node) throws Exception {
        try (Connection connection = open(node)) {
            boolean writable = takesWrites(connection);
            if (!writable && !hasSinglePrimary()) throw new SQLException("it takes no writes");
            return writable && hasSinglePrimary() ? Told.leader(node.id()) : Told.noLeader();
        }
    }

    /** Not called: clients use {@link #open}. */
    @Override
    default AnyClient connect(Place node) {
        throw new UnsupportedOperationException("connect() of a SQL server");
    }
}
