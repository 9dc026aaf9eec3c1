//DESCRIPTION Apache ZooKeeper as a key-value store: ./jbang run_all.java 201-299 --driver drivers/ApacheZooKeeper.java
//DEPS org.apache.zookeeper:zookeeper:3.9.5
//DEPS io.dropwizard.metrics:metrics-core:4.1.12.1
//DEPS org.xerial.snappy:snappy-java:1.1.10.7
//DEPS org.eclipse.jetty:jetty-servlet:9.4.58.v20250814
//DEPS com.fasterxml.jackson.core:jackson-databind:2.22.1
//DEPS com.fasterxml.jackson.core:jackson-core:2.22.1
//DEPS com.fasterxml.jackson.core:jackson-annotations:2.22
//DEPS org.slf4j:slf4j-api:2.0.17
//DEPS org.slf4j:slf4j-simple:2.0.17
//SOURCES nodes/ZooKeeperSettings.java
//SOURCES nodes/ZooKeeperTree.java
//SOURCES nodes/ZooKeeperWatches.java

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import driver.FaultModel;
import driver.KeyValueServer;
import driver.Place;
import driver.Tls;
import driver.Told;
import driver.kv.Range;
import driver.kv.Transaction;
import driver.kv.WatchSession;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;

/**
 * ZOOKEEPER_LARGEST is the most that a request may have, in bytes, such as 8388608; the server's own default is 1 MiB.
 * ZOOKEEPER_TRUST_EMPTY=true lets a server start that has a log and no snapshot.
 */
public class ApacheZooKeeper implements KeyValueServer {
    private static final String LARGEST = System.getenv().getOrDefault("ZOOKEEPER_LARGEST", "1048575");
    private static final ObjectMapper JSON = new ObjectMapper();

    static {
        System.setProperty("jute.maxbuffer", LARGEST);
    } // of its client

    private volatile boolean secured;

    @Override
    public List<String> ports() {
        return List.of("client", "admin");
    }

    @Override
    public List<String> peerPorts() {
        return List.of("quorum", "election");
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.DELETES_TELL, Feature.BACKUPS);
    }

    /** Nodes tell each other their addresses, so that these are names, which each node finds in its own hosts file. */
    @Override
    public List<String> command(Place node, List<Integer> members) throws Exception {
        Files.writeString(node.folder().resolve("myid"), "" + node.id());
        var file = new Properties();
        file.putAll(Map.of(
                "tickTime",
                "1000",
                "initLimit",
                "10",
                "syncLimit",
                "5",
                "maxClientCnxns",
                "0",
                "maxSessionTimeout",
                "60000",
                "dataDir",
                node.folder().toString()));
        file.putAll(Map.of(
                "clientPortAddress",
                node.hostOf("client"),
                "clientPort",
                "" + node.portOf("client"),
                "admin.serverAddress",
                node.hostOf("admin"),
                "admin.serverPort",
                "" + node.portOf("admin")));
        for (int id : members) file.put("server." + id, peerAddress(node, id));
        if (node.changesMembers())
            file.putAll(Map.of(
                    "reconfigEnabled", "true", "skipACL", "yes", "standaloneEnabled", "false", "snapCount", "500"));
        file.putAll(ZooKeeperSettings.drawn(node));
        node.tls().ifPresent(tls -> secure(node, tls, file));
        secured = node.tls().isPresent();
        file.put("snapshot.trust.empty", System.getenv().getOrDefault("ZOOKEEPER_TRUST_EMPTY", "false"));
        Path config = node.folder().resolve("zoo.cfg");
        try (var out = Files.newOutputStream(config)) {
            file.store(out, null);
        }
        List<String> line = new ArrayList<>(node.java());
        line.addAll(List.of(
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djute.maxbuffer=" + LARGEST,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-Djdk.net.hosts.file=" + node.hosts(),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                config.toString()));
        // a key store in PEM is one file, and the case may replace its two parts between starts
        node.tls()
                .ifPresent(tls -> line.addAll(
                        0,
                        List.of(
                                "sh",
                                "-c",
                                "cat \"$1\" \"$2\" > \"$0/ssl.pem\" && cat \"$3\" \"$4\" > \"$0/ssl.quorum.pem\" &&"
                                        + " shift 4 && exec \"$@\"",
                                "" + node.folder(),
                                "" + tls.forClients().key(),
                                "" + tls.forClients().certificate(),
                                "" + tls.forPeers().key(),
                                "" + tls.forPeers().certificate())));
        return line;
    }

    private static String peerAddress(Place node, int id) {
        return "n" + id + ":" + node.peerPortOf(id, "quorum") + ":" + node.peerPortOf(id, "election");
    }

    @Override
    public boolean supportsTls() {
        return true;
    }

    private static void secure(Place node, Tls tls, Properties file) {
        file.put("secureClientPort", file.remove("clientPort"));
        file.put("secureClientPortAddress", file.remove("clientPortAddress"));
        file.putAll(Map.of(
                "serverCnxnFactory",
                "org.apache.zookeeper.server.NettyServerCnxnFactory",
                "sslQuorum",
                "true",
                "ssl.clientAuth",
                tls.isMutual() ? "need" : "none",
                "fips-mode",
                "false",
                // behind a proxy, a peer has another address than its certificate names
                "ssl.quorum.hostnameVerification",
                "" + node.peer(node.id(), "quorum").startsWith("127.0.0.1:")));
        for (String side : List.of("ssl", "ssl.quorum")) {
            file.put(side + ".keyStore.location", "" + node.folder().resolve(side + ".pem"));
            file.put(side + ".trustStore.location", "" + tls.forPeers().authority());
            file.put(side + ".trustStore.type", "PEM");
            file.put(side + ".enabledProtocols", "TLSv1.3,TLSv1.2");
        }
    }

    @Override
    public FaultModel faultModel(Place node) {
        return ZooKeeperSettings.faultModel(node);
    }

    @Override
    public Set<Integer> members(Place node) throws Exception {
        return ask(node, "voting_view")
                .required("current_config")
                .propertyStream()
                .map(voter -> Integer.valueOf(voter.getKey()))
                .collect(Collectors.toSet());
    }

    @Override
    public void addMember(Place via, Place added) throws Exception {
        String config = reconfigure(
                via, "server." + added.id() + "=" + peerAddress(via, added.id()) + ";" + added.at("client"), null);
        // a node that was removed has stored a configuration without itself, and does not start with that
        Path file = added.folder().resolve("zoo.cfg");
        if (!Files.readString(file).contains("dynamicConfigFile")) return;
        Path dynamic = added.folder().resolve("zoo.cfg.dynamic." + Long.toHexString(version(config)));
        Files.writeString(
                dynamic,
                config.substring(0, config.lastIndexOf("version=")),
                StandardOpenOption.CREATE,
                StandardOpenOption.SYNC);
        Files.writeString(
                file, "dynamicConfigFile=" + dynamic + "\n", StandardOpenOption.APPEND, StandardOpenOption.SYNC);
    }

    @Override
    public void removeMember(Place via, Place removed) throws Exception {
        reconfigure(via, null, "" + removed.id());
    }

    /** The version keeps a request that was given up from taking effect after a later one. */
    private static String reconfigure(Place via, String joining, String leaving) throws Exception {
        try (var admin = open(via)) {
            String config = new String(admin.getConfig(false, null), StandardCharsets.UTF_8);
            return new String(admin.reconfigure(joining, leaving, null, version(config), null), StandardCharsets.UTF_8);
        }
    }

    private static long version(String config) {
        return Long.parseLong(config.substring(config.lastIndexOf('=') + 1).strip(), 16);
    }

    @Override
    public void compact(Place node) throws Exception {
        snapshot(node, "?streaming=false").close();
    }

    private static InputStream snapshot(Place node, String query) throws IOException {
        var connection = URI.create("http://" + node.at("admin") + "/commands/snapshot" + query)
                .toURL()
                .openConnection();
        connection.setRequestProperty("Authorization", "digest casebook:casebook");
        // before 3.9 there is no such command, and the error comes with status 200
        if (connection.getHeaderField("last_zxid") == null)
            throw new IOException("no snapshot was taken: " + connection.getHeaderField(0));
        return connection.getInputStream();
    }

    private static String address(Place node) {
        return node.tls().map(Tls::tunnel).orElse(node.at("client"));
    }

    /** The client library never reports that it is turned away, and dials for ever. A four-letter word shows it. */
    private static void requireAdmission(Place node) throws IOException {
        URI address = URI.create("tcp://" + address(node));
        try (var socket = new Socket(address.getHost(), address.getPort())) {
            socket.getOutputStream().write("srvr\n".getBytes(StandardCharsets.UTF_8));
            if (!Character.isLetter(socket.getInputStream().read())) throw new IOException("the server hung up");
        }
    }

    private static ZooKeeperAdmin open(Place node) throws IOException {
        return new ZooKeeperAdmin(address(node), 60_000, _ -> {});
    }

    private static JsonNode ask(Place node, String command) throws Exception {
        return JSON.readTree(URI.create("http://" + node.at("admin") + "/commands/" + command)
                .toURL());
    }

    /** The upper half of a transaction's number is the epoch, which a leader has for itself. */
    @Override
    public Told tell(Place node) throws Exception {
        JsonNode stats = ask(node, "server_stats").path("server_stats");
        if (stats.isMissingNode()) throw new IllegalStateException("it does not serve");
        long zxid = stats.path("last_processed_zxid").asLong();
        if (List.of("leader", "standalone").contains(stats.path("server_state").asText()))
            return Told.leader(node.id()).inTerm((int) (zxid >> 32)).applied(zxid);
        int leader = ask(node, "leader").path("leader_id").asInt(-1);
        return (leader < 0 ? Told.noLeader() : Told.leader(leader)).applied(zxid);
    }

    /** The command wants a login with all rights on the root, which any login has here. */
    @Override
    public void backup(Place node, Path file) throws Exception {
        try (var in = snapshot(node, "")) {
            Files.copy(in, file);
        }
    }

    /** A server begins with the newest snapshot in its folder; the name tells the number of its last transaction. */
    @Override
    public void restore(Place node, Path file) throws Exception {
        Path folder = Files.createDirectories(node.folder().resolve("version-2"));
        Files.copy(file, folder.resolve("snapshot.0" + ZooKeeperSettings.snapshotSuffix(node)));
    }

    @Override
    public Client connect(Place node) throws Exception {
        if (secured) requireAdmission(node);
        return new Session(open(node), address(node));
    }

    private record Session(ZooKeeper zk, String address) implements Client {
        private static String path(String key) {
            return "/" + URLEncoder.encode("k" + key, StandardCharsets.UTF_8);
        }

        @Override
        public boolean isConnected() {
            return zk.getState().isConnected();
        }

        @Override
        public void set(String key, String value) throws Exception {
            byte[] data = value.getBytes(StandardCharsets.UTF_8);
            while (true) {
                try {
                    zk.setData(path(key), data, -1);
                    return;
                } catch (KeeperException.NoNodeException absent) {
                    /* create it */
                }
                try {
                    zk.create(path(key), data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                    return;
                } catch (KeeperException.NodeExistsException there) {
                    /* set it */
                }
            }
        }

        /** A read alone may be old, also after {@code sync} (ZOOKEEPER-1675); one that follows a write of the same session is not. */
        @Override
        public Optional<String> get(String key) throws Exception {
            return getVersioned(key, false).map(Versioned::value);
        }

        /** Only hunts use it: a node without a quorum serves no client, which the cases with local reads would need. */
        @Override
        public Optional<String> getLocally(String key) throws Exception {
            return read(key, null);
        }

        @Override
        public Optional<Versioned> getVersioned(String key, boolean locally) throws Exception {
            if (!locally) catchUp();
            var stat = new Stat();
            return read(key, stat).map(value -> new Versioned(value, stat.getVersion()));
        }

        @Override
        public boolean compareAndSet(String key, String expected, String value) throws Exception {
            return update(key, now -> now.filter(expected::equals).map(_ -> value));
        }

        @Override
        public void append(String key, String suffix) throws Exception {
            update(key, now -> Optional.of(now.orElse("") + suffix));
        }

        /** A key that is created again counts its versions from 0, so the root's version shows deletions in between. */
        private boolean update(String key, UnaryOperator<Optional<String>> change) throws Exception {
            while (true) {
                catchUp();
                Op nothingDeleted = Op.check("/", zk.exists("/", false).getVersion());
                var stat = new Stat();
                Optional<String> now = read(key, stat);
                Optional<byte[]> next = change.apply(now).map(value -> value.getBytes(StandardCharsets.UTF_8));
                if (next.isEmpty()) return false;
                try {
                    zk.multi(List.of(
                            nothingDeleted,
                            now.isPresent()
                                    ? Op.setData(path(key), next.get(), stat.getVersion())
                                    : Op.create(path(key), next.get(), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
                    return true;
                } catch (KeeperException.BadVersionException | KeeperException.NodeExistsException overtaken) {
                    // read it again
                }
            }
        }

        private void catchUp() throws Exception {
            var written = new CompletableFuture<Integer>();
            zk.create(
                    "/barrier-",
                    new byte[0],
                    Ids.OPEN_ACL_UNSAFE,
                    CreateMode.EPHEMERAL_SEQUENTIAL,
                    (code, path, context, name) -> written.complete(code),
                    null);
            if (written.get() != Code.OK.intValue()) throw KeeperException.create(Code.get(written.get()));
        }

        private Optional<String> read(String key, Stat stat) throws Exception {
            try {
                return Optional.of(new String(zk.getData(path(key), false, stat), StandardCharsets.UTF_8));
            } catch (KeeperException.NoNodeException absent) {
                return Optional.empty();
            }
        }

        @Override
        public boolean delete(String key) throws Exception {
            try {
                zk.multi(List.of(Op.delete(path(key), -1), Op.setData("/", new byte[0], -1)));
                return true;
            } catch (KeeperException.NoNodeException absent) {
                return false;
            }
        }

        @Override
        public Transaction.Result transact(Transaction transaction) throws Exception {
            return new ZooKeeperTree(zk).transact(transaction);
        }

        @Override
        public Range.Result readRange(Range range) throws Exception {
            return new ZooKeeperTree(zk).read(range);
        }

        @Override
        public WatchSession openWatchSession() throws IOException {
            return new ZooKeeperWatches(address);
        }

        @Override
        public void close() throws Exception {
            zk.close(1000);
        }
    }
}
