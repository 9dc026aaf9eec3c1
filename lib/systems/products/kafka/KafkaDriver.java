package systems.products.kafka;

import cluster.OlderRelease;
import deploy.Addresses;
import deploy.Deployment;
import deploy.NodeGroup;
import history.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kit.Case;
import kit.Options;
import kit.TextFile;
import kit.Unchecked;
import links.Link;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import search.Choices;
import systems.log.Capability;
import systems.log.ClusterConfig;
import systems.log.Driver;
import systems.log.Payload;
import systems.log.Wire;
import systems.quorum.DeployedDriver;
import systems.quorum.NodeView;

/** Apache Kafka in KRaft mode: each node is broker and controller in one plain Java process (docs/contracts/log.md#how-kafka-is-run). */
public class KafkaDriver extends DeployedDriver implements Driver {
    private static final Duration VIEW_LIMIT = Duration.ofMillis(1500);
    private static final byte CONTROLLERS = 2;
    /** From which cases upgrade that name none. */
    private static final String OLDER = "4.0.0";
    private static final Pattern VERSION = Pattern.compile("Kafka version: (\\S+)");
    private static final short DESCRIBE_VERSION = 1;
    private static final TopicPartition QUORUM = new TopicPartition("__cluster_metadata", 0);
    protected final ClusterConfig config;
    private final Addresses addresses;
    private final KafkaProperties files;

    /** Prepares addresses, folders and command lines of all nodes; nothing is started. */
    public KafkaDriver(Case c, Deployment deployment, ClusterConfig config) { this(c, deployment, config, KafkaServer.chosenVersion(c.options())); }

    /** As above, of a release such as 3.6.2, whatever the command line names. */
    public KafkaDriver(Case c, Deployment deployment, ClusterConfig config, String release) {
        var server = new KafkaServer(c, release);
        c.runsRelease(release);
        super(c, deployment);
        addresses = c.closeAtEnd(new Addresses(config.ids(), config.links(), config.name()));
        this.config = config;
        var asked = c.options().log();
        files = new KafkaProperties(server, addresses, asked.baseKafkaPort(), asked.baseRaftPort());
        if (c.options().baseHttpPort() != 0) c.note("--base-http-port: not mapped, Kafka serves no HTTP");
        deployment.add(NodeGroup.numbered(config.name(), config.ids()),
            node -> files.launch(node.id(), node.name(), folder(node.id()), properties(), shown("")));
        if (config.links()) openLinks(addresses.between());
    }

    @Override public OlderRelease older(Options options) { return new OlderRelease(new KafkaServer(c, options.olderVersion().orElse(OLDER))::like); }

    /** As its log says. */
    @Override public String runs(int id) {
        String log = Unchecked.get(() -> TextFile.of(process(id).log()));
        return VERSION.matcher(log).results().reduce((first, last) -> last).map(found -> found.group(1)).orElse("?");
    }

    /** Followers pull, so that there is nothing like a period of heartbeats to set. */
    private Map<String, String> properties() {
        Map<String, String> wanted = new TreeMap<>();
        wanted.put("controller.quorum.election.timeout.ms", "" + config.electionTimeoutMs());
        wanted.put("controller.quorum.fetch.timeout.ms", "" + 2 * config.electionTimeoutMs());
        wanted.putAll(Choices.isHunt(c) ? KafkaSettings.drawn(deployment) : KafkaProperties.CHEAP_WHEN_IDLE);
        wanted.putAll(config.extraProperties());
        return wanted;
    }

    private Path folder(int id) { return deployment.folder(config.nodeName(id)).resolve("log"); }

    @Override public void ended() {
        super.ended();
        addresses.close();
    }

    @Override public String target() { return "Apache Kafka " + files.server().version(); }

    @Override public Set<Capability> capabilities() { return EnumSet.allOf(Capability.class); }

    /** What the node answers may be older than what it has stored: the term of a named leader counts only if the file names the same one, before and after. */
    @Override public NodeView view(int id) {
        QuorumState before = QuorumState.of(folder(id));
        try {
            if (!files.server().hasControllersThatNameTheirLeader()) return viewByQuorum(id, before);
            var request = new DescribeClusterRequest.Builder(new DescribeClusterRequestData().setEndpointType(CONTROLLERS)).build(DESCRIBE_VERSION);
            var answer = (DescribeClusterResponse) Wire.ask(files.controllers().at(id), request, VIEW_LIMIT);
            if (answer.data().errorCode() != 0) return NodeView.noAnswer(id, before.term());
            int named = answer.data().controllerId();
            OptionalInt leader = named < 0 ? OptionalInt.empty() : OptionalInt.of(named);
            boolean atOnce = before.equals(QuorumState.of(folder(id))) && (leader.isEmpty() || leader.equals(before.leader()));
            return new NodeView(id, true, leader, atOnce ? before.term() : OptionalInt.empty(), Instant.now());
        } catch (IOException e) {
            return NodeView.noAnswer(id, before.term());
        }
    }

    /** Whom a follower takes for the leader stands in its file alone. */
    private NodeView viewByQuorum(int id, QuorumState file) throws IOException {
        var request = new DescribeQuorumRequest.Builder(DescribeQuorumRequest.singletonRequest(QUORUM)).build((short) 0);
        var answer = (DescribeQuorumResponse) Wire.ask(files.controllers().at(id), request, VIEW_LIMIT);
        var told = answer.data().topics().getFirst().partitions().getFirst();
        if (told.errorCode() == 0) return new NodeView(id, true, OptionalInt.of(told.leaderId()), OptionalInt.of(told.leaderEpoch()), Instant.now());
        boolean follows = file.leader().isPresent() && file.leader().getAsInt() != id;
        return new NodeView(id, true, follows ? file.leader() : OptionalInt.empty(), file.term(), Instant.now());
    }

    @Override public int electionTimeoutMs(int id) throws Exception {
        var node = new ConfigResource(ConfigResource.Type.BROKER, "" + id);
        try (var admin = Admin.create(Map.of("bootstrap.servers", address(id), "request.timeout.ms", 1500, "default.api.timeout.ms", 10_000))) {
            Config seen = admin.describeConfigs(List.of(node)).all().get(15, TimeUnit.SECONDS).get(node);
            return Integer.parseInt(seen.get("controller.quorum.election.timeout.ms").value());
        }
    }

    @Override public String pinnedBootstrap(Collection<Integer> ids) { return ids.stream().map(files.sides()::at).collect(Collectors.joining(",")); }

    @Override public String pinnedClient() { return KafkaProperties.CLIENT; }

    @Override public Link raftLink(int from, int to) { return links().named(addresses.name("ctl", from, to)); }

    @Override public Link replicationLink(int from, int to) { return links().named(addresses.name("repl", from, to)); }

    @Override public List<Entry> replicaContent(int id, String topic, int partition) {
        return ReplicaFiles.of(files(id, topic, partition), Payload::entries);
    }

    @Override public List<String> replicaBatches(int id, String topic, int partition) {
        return ReplicaFiles.of(files(id, topic, partition), Payload::batch);
    }

    private Path files(int id, String topic, int partition) { return folder(id).resolve(topic + "-" + partition); }
}
