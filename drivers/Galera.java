//DESCRIPTION ./jbang run_all.java 551-599 --target galera --choose wsrep_sync_wait=7

import driver.FaultModel;
import driver.Place;
import driver.SqlServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** MariaDB Galera Cluster. All nodes take writes. */
public class Galera implements SqlServer {
    private static final String INSTALL = "apt install mariadb-server galera-4 rsync lsof";
    /** Where packages and binary archives have the provider, below their prefix. */
    private static final List<String> PROVIDERS = Stream.of("lib", "lib64")
            .flatMap(lib -> Stream.of("/galera-4", "/galera4", "/galera", "").map(in -> lib + in + "/libgalera_smm.so"))
            .toList();

    /** Run in the node's folder, with the server and, for the founder, mariadb-install-db. */
    private static final String FIRST_START = """
        cd "$1" && mkdir data tmp || exit
        [ -n "$3" ] || exec "$2" --defaults-file="$PWD/my.cnf"
        "$3" --defaults-file="$PWD/my.cnf" --skip-test-db --wsrep-on=OFF || exit
        exec "$2" --defaults-file="$PWD/my.cnf" --wsrep-new-cluster --init-file="$PWD/init.sql"
        """;

    /** As the systemd unit does, it first recovers the node's position from InnoDB. */
    private static final String RESTART = """
        cd "$1" || exit
        at=$("$2" --defaults-file="$PWD/my.cnf" --wsrep-recover 2>&1 | sed -n 's/.*Recovered position: *//p')
        exec "$2" --defaults-file="$PWD/my.cnf" ${at:+--wsrep-start-position="$at"}
        """;

    private final String password = UUID.randomUUID().toString();

    private static int flush(Place node) {
        return node.choose("innodb_flush_log_at_trx_commit", 1, 2, 0);
    }

    private static int syncWait(Place node) {
        return node.choose("wsrep_sync_wait", 0, 7);
    }

    private static String snapshotIsolation(Place node) {
        return node.choose("innodb_snapshot_isolation", "ON", "OFF");
    }

    @Override
    public Set<Guarantee> guarantees(Place node) {
        Set<Guarantee> claimed = EnumSet.of(Guarantee.DURABLE_IN_FAILOVER);
        if (flush(node) != 0) claimed.add(Guarantee.DURABLE_IN_CRASH);
        if (flush(node) == 1) claimed.add(Guarantee.DURABLE_IN_POWER_LOSS);
        if (syncWait(node) != 0) claimed.add(Guarantee.FRESH_READS);
        return claimed;
    }

    /** Locks are not replicated, so serializable holds only among the clients of one node. */
    @Override
    public Isolation isolation(Place node) {
        return snapshotIsolation(node).equals("ON") ? Isolation.REPEATABLE_READ : Isolation.READ_COMMITTED;
    }

    /** After overlapping crashes, an operator may have to bootstrap the cluster anew. */
    @Override
    public FaultModel faultModel(Place node) {
        return FaultModel.STANDARD.withoutPowerLoss().without("kill", "stop");
    }

    @Override
    public boolean hasSinglePrimary() {
        return false;
    }

    @Override
    public boolean refusesRoot() {
        return true;
    }

    @Override
    public List<String> ports() {
        return List.of("client", "group", "ist", "sst");
    }

    private static String server(Place node) {
        return node.installed(node.program("mariadbd"), INSTALL);
    }

    /** Looks in the server's own installation, and then in the system's. A remote server has none on this machine. */
    private static Optional<String> findInstalled(Place node, List<String> files) throws IOException {
        Path server = Path.of(server(node));
        if (!Files.exists(server)) return Optional.empty();
        return Stream.of(server.toRealPath().resolveSibling("..").normalize(), Path.of("/usr"), Path.of("/usr/local"))
                .flatMap(prefix -> files.stream().map(prefix::resolve))
                .filter(Files::isRegularFile)
                .map(Path::toString)
                .findFirst();
    }

    private static String providerLibrary(Place node) throws IOException {
        return findInstalled(node, PROVIDERS)
                .orElseGet(() -> node.installed("/usr/lib/galera/libgalera_smm.so", INSTALL));
    }

    private static String installer(Place node) throws IOException {
        return findInstalled(node, List.of("bin/mariadb-install-db", "scripts/mariadb-install-db"))
                .orElseGet(() -> node.installed("mariadb-install-db", INSTALL));
    }

    @Override
    public List<String> command(Place node, List<Integer> members) throws IOException {
        List.of("rsync", "lsof").forEach(program -> node.installed(program, INSTALL));
        Files.write(node.folder().resolve("my.cnf"), configuration(node, members));
        Files.write(
                node.folder().resolve("init.sql"),
                List.of("create user casebook identified by '" + password + "';", "grant all on *.* to casebook;"));
        String founder = node.id() == members.getFirst() ? installer(node) : "";
        return List.of("sh", "-c", FIRST_START, "galera", "" + node.folder(), server(node), founder);
    }

    @Override
    public List<String> restartCommand(Place node, List<Integer> members) {
        return List.of("sh", "-c", RESTART, "galera", "" + node.folder(), server(node));
    }

    private static List<String> configuration(Place node, List<Integer> members) throws IOException {
        // without ist.recv_bind, Galera takes the port after that of the group
        String provider = String.join(
                ";",
                "gmcast.listen_addr=tcp://" + node.at("group"),
                "ist.recv_addr=" + node.at("ist"),
                "ist.recv_bind=" + node.at("ist"),
                "gcache.size=16M",
                "gcache.page_size=4M",
                "pc.wait_prim_timeout=PT10M");
        return List.of(
                "[mysqld]",
                "datadir=" + node.folder().resolve("data"),
                "tmpdir=" + node.folder().resolve("tmp"),
                "socket=@casebook-" + UUID.randomUUID(),
                "bind_address=" + node.hostOf("client"),
                "port=" + node.portOf("client"),
                "skip_name_resolve",
                "binlog_format=ROW",
                "innodb_autoinc_lock_mode=2",
                "innodb_buffer_pool_size=32M",
                "innodb_log_file_size=16M",
                "innodb_lock_wait_timeout=2",
                "innodb_flush_log_at_trx_commit=" + flush(node),
                "innodb_snapshot_isolation=" + snapshotIsolation(node),
                "wsrep_sync_wait=" + syncWait(node),
                "wsrep_slave_threads=" + node.choose("wsrep_slave_threads", 1, 4),
                "wsrep_on=ON",
                "wsrep_provider=" + providerLibrary(node),
                "wsrep_provider_options=\"" + provider + "\"",
                "wsrep_cluster_address=gcomm://"
                        + members.stream()
                                .map(id -> node.member(id).at("group"))
                                .collect(Collectors.joining(",")),
                "wsrep_node_name=n" + node.id(),
                "wsrep_node_address=" + node.at("group"),
                "wsrep_sst_method=rsync",
                "wsrep_sst_receive_address=" + node.at("sst"));
    }

    @Override
    public String url(Place node) {
        return "jdbc:mariadb://" + node.at("client") + "/?user=casebook&password=" + password;
    }

    @Override
    public boolean takesWrites(Connection node) throws SQLException {
        try (var statement = node.createStatement();
                var rows = statement.executeQuery("show status like 'wsrep_local_state_comment'")) {
            return rows.next() && rows.getString(2).equals("Synced");
        }
    }
}
