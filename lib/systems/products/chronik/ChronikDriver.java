package systems.products.chronik;

import cluster.Node;
import cluster.Program;
import com.fasterxml.jackson.databind.JsonNode;
import deploy.Addresses;
import deploy.Deployment;
import deploy.Launch;
import deploy.NodeGroup;
import history.Entry;
import http.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import kit.Case;
import kit.ChildProcess;
import kit.Patience;
import kit.Skipped;
import kit.Together;
import kit.Unchecked;
import kit.UsageError;
import kit.program.PinnedBuilds;
import links.Link;
import systems.log.Capability;
import systems.log.ClusterConfig;
import systems.log.Driver;
import systems.log.LogAdmin;
import systems.log.Payload;
import systems.quorum.DeployedDriver;
import systems.quorum.NodeView;

/** Chronik Stream, a server of the Kafka protocol with a Raft of its own (docs/contracts/log.md#how-chronik-is-run). */
public final class ChronikDriver extends DeployedDriver implements Driver {
    private static final Duration VIEW_LIMIT = Duration.ofMillis(1500);
    private final Path binary;
    private final Addresses addresses;
    private final ChronikConfig files;
    private final List<TermOfLog> terms;

    /** Prepares addresses, folders and command lines of all nodes; nothing is started. The case is skipped without a binary. */
    public ChronikDriver(Case c, Deployment deployment, ClusterConfig config) {
        var asked = c.options().log();
        var made = ChronikConfig.of(config, asked.chronikNodeIdBase(), asked.baseKafkaPort(), asked.baseRaftPort());
        super(c, deployment);
        addresses = c.closeAtEnd(made.addresses());
        files = made;
        binary = Program.executable("Chronik's binary", c.options().chronikBinary().or(c.options()::binary)
            .map(file -> PinnedBuilds.program(file, c.options()))
            .orElseThrow(() -> new Skipped("no Chronik binary; give --binary FILE or CHRONIK_BIN")));
        if (!c.options().defects().isEmpty()) throw new UsageError("--defect: the target chronik has none");
        deployment.requireIsolation("Chronik listens on all interfaces");
        if (c.options().baseHttpPort() != 0) c.note("--base-http-port: not mapped, Chronik derives the ports of HTTP from the ids of its nodes");
        if (config.links()) openLinks(addresses.between());
        terms = deployment.add(NodeGroup.numbered(config.name(), config.ids()), node -> prepare(node.id(), node.name()))
            .stream().map(p -> new TermOfLog(p.log())).toList();
    }

    private Launch prepare(int id, String name) {
        String toml = files.toml(id, deployment.folder(name));
        Path file = Unchecked.get(() -> Files.writeString(shown(name + ".toml"), toml));
        var line = List.of(binary.toAbsolutePath().toString(), "start", "--config", file.toString(), "--bind",
            "127.0.0.1", "--disable-hot-text");
        var environment = Node.without("CHRONIK_", Map.of("RUST_LOG", Node.rustLogOr("info"), "NO_COLOR", "1"));
        return Launch.of(line).onPorts(addresses.boundBy(id)).withEnvironment(environment);
    }

    @Override public void ended() {
        super.ended();
        addresses.close();
    }

    @Override public String target() {
        var program = ChildProcess.of(binary.toAbsolutePath().toString(), "version");
        String said = Unchecked.get("cannot start " + binary, () -> ChildProcess.run(program)).text();
        return said.lines().filter(l -> l.startsWith("Chronik")).findFirst().orElse("Chronik");
    }

    @Override public Set<Capability> capabilities() {
        return EnumSet.complementOf(EnumSet.of(Capability.TUNABLE_TIMEOUTS, Capability.CLIENT_PINNING, Capability.IN_SYNC_VISIBLE,
            Capability.REPLICA_PLACEMENT, Capability.TRANSACTIONS));
    }

    @Override public void settle(Collection<Integer> ids) {
        var lost = new LostStarts(c, LostStarts.USUAL);
        Together.each(ids, id -> lost.mend(process(id), () -> view(id).answered()));
    }

    /** The term comes from the log, which may be ahead of what is answered: it counts only when it was the same before and after. */
    @Override public NodeView view(int id) {
        OptionalInt before = terms.get(id - 1).now();
        var told = Http.probe(files.admin(id), "/admin/status", VIEW_LIMIT);
        if (told.isEmpty()) return NodeView.noAnswer(id, before);
        JsonNode leader = told.get().json().path("leader_id");
        OptionalInt named = leader.isInt() ? OptionalInt.of(node(leader.asInt())) : OptionalInt.empty();
        OptionalInt term = before.equals(terms.get(id - 1).now()) ? before : OptionalInt.empty();
        return new NodeView(id, true, named, term, Instant.now());
    }

    @Override public int node(int brokerId) { return brokerId - files.idBase(); }

    /** The leader opens the connection over which it is heard. */
    @Override public Link raftLink(int from, int to) { return links().named(addresses.name("raft", to, from)); }

    @Override public Link replicationLink(int from, int to) {
        return links().named(addresses.name("wal", to, from));
    }

    @Override public LogAdmin logAdmin(String at, Duration limit) { return new MetadataAdmin(this::node, at, limit); }

    @Override public List<Entry> replicaContent(int id, String topic, int partition) {
        return replicaContent(id, topic, partition, Patience.of(Duration.ZERO));
    }

    @Override public List<Entry> replicaContent(int id, String topic, int partition, Patience retries) {
        try {
            return FetchedReplica.of(address(id), topic, partition, Payload::entries, retries);
        } catch (IOException e) {
            c.trail().note("node " + id + " gives nothing of " + topic + "-" + partition + ": " + e.getMessage());
            return List.of();
        }
    }

    @Override public List<String> replicaBatches(int id, String topic, int partition) {
        return Unchecked.get("node " + id + " gives nothing of " + topic + "-" + partition, () ->
            FetchedReplica.of(address(id), topic, partition, Payload::batch, Patience.of(Duration.ZERO)));
    }
}
