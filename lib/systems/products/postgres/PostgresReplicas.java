package systems.products.postgres;

import cluster.NewFiles;
import driver.Place;
import driver.SqlServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kit.Case;
import kit.Leftovers;
import kit.Skipped;

/** PostgreSQL with streaming replicas. It has no automatic failover, so this class is its operator, too. */
public class PostgresReplicas implements SqlServer, SqlServer.Operator {
    private final PostgresInstallation postgres;
    private final Map<String, String> overrides;

    public PostgresReplicas(Case c, Map<String, String> overrides) {
        postgres = new PostgresInstallation(c, Optional.empty());
        this.overrides = overrides;
    }

    private static boolean isSynchronous(Place node) {
        return node.choose("replication", "quorum", "quorum", "asynchronous").equals("quorum");
    }

    @Override
    public Set<Guarantee> guarantees(Place node) {
        return isSynchronous(node)
                ? EnumSet.allOf(Guarantee.class)
                : EnumSet.complementOf(EnumSet.of(Guarantee.DURABLE_IN_FAILOVER));
    }

    @Override
    public List<String> command(Place node, List<Integer> members) throws IOException {
        if (postgres.major < 13)
            throw new Skipped("replicas need PostgreSQL 13 or later to follow a new primary without a restart");
        prepare(node, node.member(members.getFirst()));
        Map<String, String> settings = new TreeMap<>(PostgresDriver.SETTINGS);
        settings.putAll(Map.of(
                "listen_addresses",
                node.hostOf("client"),
                "port",
                "" + node.portOf("client"),
                "cluster_name",
                "n" + node.id(),
                "synchronous_standby_names",
                isSynchronous(node) && members.size() > 1 ? "ANY " + members.size() / 2 + " (*)" : "",
                "shared_buffers",
                node.choose("shared_buffers", "16MB", "1MB"),
                "wal_keep_size",
                "10GB",
                "wal_retrieve_retry_interval",
                "200ms",
                "wal_sender_timeout",
                "5s",
                "wal_receiver_timeout",
                "5s",
                "deadlock_timeout",
                "20ms"));
        settings.putAll(overrides);
        List<String> line = new ArrayList<>(
                List.of("" + postgres.programs.resolve(PostgresInstallation.PROGRAM), "-D", "" + data(node)));
        settings.forEach((name, value) -> line.addAll(List.of("-c", name + "=" + value)));
        return line;
    }

    private static Path data(Place node) {
        return node.folder().resolve("data");
    }

    /** These binaries have no pg_basebackup or pg_rewind. All nodes begin with the same files, and keep their whole log. */
    private void prepare(Place node, Place primary) throws IOException {
        Path data = NewFiles.copy(postgres.empty.resolve("data"), data(node));
        Files.writeString(data.resolve("pg_hba.conf"), "host all,replication all all password\n");
        if (node.id() == primary.id()) return;
        Files.createFile(data.resolve("standby.signal"));
        Files.writeString(data.resolve("postgresql.auto.conf"), following(primary) + "\n");
    }

    private String following(Place primary) {
        return "primary_conninfo = 'host=%s port=%d user=%s password=%s connect_timeout=2'"
                .formatted(
                        primary.hostOf("client"),
                        primary.portOf("client"),
                        PostgresInstallation.USER,
                        postgres.password);
    }

    @Override
    public boolean showsUnreplicatedCommits() {
        return true;
    }

    @Override
    public boolean refusesRoot() {
        return true;
    }

    @Override
    public String url(Place node) {
        return "jdbc:postgresql://" + node.at("client") + "/postgres?user=" + PostgresInstallation.USER + "&password="
                + postgres.password;
    }

    @Override
    public void compact(Place node) throws SQLException {
        ask(node, "checkpoint");
    }

    @Override
    public Optional<Operator> operator() {
        return Optional.of(this);
    }

    /** Detaches all survivors first: the old primary then has no quorum, and their positions in the log are final. */
    @Override
    public void promote(List<Place> survivors) throws SQLException {
        for (Place node : survivors) configure(node, "primary_conninfo = ''");
        var byPosition = new TreeMap<Long, Place>();
        for (Place node : survivors) {
            if (!ask(node, "select count(*) from pg_stat_wal_receiver").equals("0"))
                throw new SQLException("node " + node.id() + " still follows the old primary");
            byPosition.put(
                    Long.valueOf(
                            ask(node, "select greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0'")),
                    node);
        }
        Place successor = byPosition.lastEntry().getValue();
        ask(successor, "select pg_promote(false) where pg_is_in_recovery()");
        for (Place node : survivors) if (node.id() != successor.id()) configure(node, following(successor));
    }

    @Override
    public void rejoin(Place node, Place primary) throws IOException {
        Leftovers.deleteTree(data(node));
        prepare(node, primary);
        postgres.account.own(data(node));
    }

    private void configure(Place node, String setting) throws SQLException {
        ask(node, "alter system set " + setting);
        ask(node, "select pg_reload_conf()");
    }

    private String ask(Place node, String sql) throws SQLException {
        try (Connection connection = open(node);
                var statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : "";
        }
    }
}
