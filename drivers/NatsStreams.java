//DESCRIPTION Streams of NATS JetStream as a replicated log; nats-server is on the PATH: ./jbang run_all.java 101-199 --driver drivers/NatsStreams.java
//DEPS io.nats:jnats:2.25.3
//DEPS com.fasterxml.jackson.core:jackson-databind:2.22.1
//SOURCES nodes/NatsSettings.java

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import driver.FaultModel;
import driver.LogServer;
import driver.NotTaken;
import driver.Place;
import driver.Told;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** NATS_SYNC says how often a node writes to its disk, such as "always"; the server's own default is "2m". */
public class NatsStreams implements LogServer {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final int AT_ONCE = 500;
    private static final int PAUSE_MS = 50;
    private static final int NO_SUITABLE_PEERS = 10005;
    private volatile int replicas = 3;

    @Override
    public List<String> ports() {
        return List.of("client", "monitor", "nowhere");
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.LOCAL_READS);
    }

    /** Nodes would tell each other where they were seen, and go round the links: they are told an address at which nobody listens. */
    @Override
    public List<String> command(Place node, List<Integer> members) throws Exception {
        replicas = Math.min(5, members.size()); // the most that a stream may have
        // of two nodes one dials: where both do, each may close the other's connection as a double, and never hear of
        // the leader; to have none at all is refused
        String routes = members.stream()
                .filter(id -> id <= node.id())
                .map(id -> "\"nats://" + node.peer(id, "peer") + "\"")
                .collect(Collectors.joining(", "));
        Path config = Files.writeString(node.folder().resolve("nats.conf"), """
            server_name: n%d
            listen: "%s"
            http: "%s"
            max_payload: 8MB
            jetstream { store_dir: "%s", sync_interval: %s }
            cluster { name: casebook, listen: "%s", advertise: "%s", no_advertise: true, pool_size: -1, routes: [%s] }
            """.formatted(
                        node.id(),
                        node.at("client"),
                        node.at("monitor"),
                        node.folder(),
                        NatsSettings.syncInterval(node),
                        node.peer(node.id(), "peer"),
                        node.at("nowhere"),
                        routes));
        return List.of(node.program("nats-server"), "-c", config.toString());
    }

    /** Who leads the group that knows which streams there are. */
    @Override
    public Told tell(Place node) throws Exception {
        JsonNode raft = new ObjectMapper()
                .readTree(URI.create("http://" + node.at("monitor") + "/raftz?acc=$SYS&group=_meta_")
                        .toURL())
                .path("$SYS")
                .path("_meta_");
        if (raft.isMissingNode()) throw new IOException("it does not serve");
        String leader = raft.path("leader").asText();
        boolean isFormer = raft.path("pterm").asInt()
                < raft.path("term")
                        .asInt(); // a node that has just voted names the leader of the term before, until the new one
        // sends an entry
        if (leader.isEmpty() || isFormer)
            return Told.noLeader().inTerm(raft.path("term").asInt());
        return Told.leader(
                        leader.equals(raft.path("id").asText())
                                ? node.id()
                                : id(raft.path("peers")
                                        .path(leader)
                                        .path("name")
                                        .asText()))
                .inTerm(raft.path("term").asInt());
    }

    private static int id(String name) {
        return Integer.parseInt(name.substring(1));
    }

    @Override
    public OptionalInt leader(Place node, String log) throws Exception {
        String leader = told(node, log).path("cluster").path("leader").asText();
        return leader.isEmpty() ? OptionalInt.empty() : OptionalInt.of(id(leader));
    }

    /** What the node itself tells of a stream; an empty object where it has none. */
    private static JsonNode told(Place node, String log) throws IOException {
        JsonNode all = new ObjectMapper()
                .readTree(URI.create("http://" + node.at("monitor") + "/jsz?streams=true")
                        .toURL());
        for (JsonNode stream : all.path("account_details").path(0).path("stream_detail"))
            if (stream.path("name").asText().equals(log)) return stream;
        return MissingNode.getInstance();
    }

    @Override
    public Client connect(Place node) throws Exception {
        return new Session(
                node,
                Nats.connect(Options.builder()
                        .server("nats://" + node.at("client"))
                        .connectionTimeout(LIMIT)
                        .noReconnect()
                        .ignoreDiscoveredServers()
                        .build()),
                replicas);
    }

    @Override
    public FaultModel faultModel(Place node) {
        return NatsSettings.faultModel(node);
    }

    private record Session(Place node, Connection connection, int replicas) implements Client {
        @Override
        public boolean isConnected() {
            return connection.getStatus() == Connection.Status.CONNECTED;
        }

        /** Just after the first election, the leader may not yet know enough peers to place the replicas. */
        @Override
        public void create(String log) throws Exception {
            for (long deadline = System.nanoTime() + LIMIT.toNanos(); ; Thread.sleep(PAUSE_MS)) {
                try {
                    addStream(log);
                    return;
                } catch (JetStreamApiException e) {
                    if (e.getApiErrorCode() != NO_SUITABLE_PEERS || System.nanoTime() > deadline) throw e;
                }
            }
        }

        private void addStream(String log) throws IOException, JetStreamApiException {
            connection
                    .jetStreamManagement()
                    .addStream(StreamConfiguration.builder()
                            .name(log)
                            .subjects("log." + log)
                            .replicas(replicas)
                            .compressionOption(NatsSettings.compression(node))
                            .allowDirect(true)
                            .build());
        }

        @Override
        public long append(String log, byte[] record) throws Exception {
            try {
                return connection.jetStream().publish("log." + log, record).getSeqno() - 1;
            } catch (IOException e) {
                if (("" + e.getMessage()).contains("503 "))
                    throw new NotTaken(e.getMessage()); // nobody leads the stream
                throw e;
            }
        }

        /** Only the leader answers. */
        @Override
        public List<byte[]> read(String log, long from) throws Exception {
            return ask("$JS.API.STREAM.MSG.GET." + log, log, from, from + AT_ONCE, false);
        }

        /** How much it has the node tells itself. Where its replica has just come back, another one gives the records, and may be behind for a moment. */
        @Override
        public List<byte[]> readLocally(String log, long from) throws Exception {
            long end = Math.min(told(node, log).path("state").path("last_seq").asLong(), from + AT_ONCE);
            for (long deadline = System.nanoTime() + LIMIT.toNanos(); ; Thread.sleep(PAUSE_MS)) {
                List<byte[]> found = ask("$JS.API.DIRECT.GET." + log, log, from, end, true);
                if (from + found.size() >= end || System.nanoTime() > deadline) return found;
            }
        }

        private List<byte[]> ask(String subject, String log, long from, long end, boolean direct) throws Exception {
            List<CompletableFuture<Message>> asked = LongStream.rangeClosed(from + 1, end)
                    .mapToObj(number ->
                            connection.request(subject, ("{\"seq\":" + number + "}").getBytes(StandardCharsets.UTF_8)))
                    .toList();
            List<byte[]> found = new ArrayList<>();
            for (CompletableFuture<Message> answer : asked) {
                Message said = answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                if (said.isStatusMessage() && said.getStatus().getCode() == 404) return found;
                if (said.isStatusMessage())
                    throw new IOException(said.getStatus().toString());
                var record = new MessageInfo(said, log, direct);
                if (record.hasError() && record.getErrorCode() == 404) return found;
                record.throwOnHasError();
                found.add(record.getData());
            }
            return found;
        }

        @Override
        public void close() throws Exception {
            connection.close();
        }
    }
}
