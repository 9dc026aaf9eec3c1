package systems.products.ferrium;

import com.fasterxml.jackson.databind.JsonNode;
import deploy.Addresses.Ports;
import deploy.Deployment;
import deploy.Launch;
import deploy.NodeGroup;
import http.Http;
import http.Reply;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kit.Case;
import kit.Unchecked;
import links.ByteRecorder;
import links.Link;
import links.Question;
import links.wire.Wire;
import systems.ferrium.ConfigWriter;
import systems.ferrium.FerriumProgram;
import systems.kv.Answer;
import systems.kv.Api;
import systems.kv.Capability;
import systems.kv.Hint;
import systems.kv.HttpDriver;
import systems.kv.KvClient;
import systems.kv.KvConfig;
import systems.kv.RawWrite;
import systems.kv.Request;
import systems.kv.Status;
import systems.quorum.NodeView;
import tls.ClientTls;

/** Ferrium, by HTTP and gRPC: the reference server, or a real one (docs/contracts/key-value.md#how-ferrium-server-is-run). */
public final class FerriumDriver extends HttpDriver {
    private final boolean reference;
    private final Map<Integer, ConfigWriter.Peer> peers = new TreeMap<>();
    private final Map<Integer, FerriumGrpc> grpcs = new HashMap<>();

    public FerriumDriver(Case c, Deployment deployment, KvConfig config) {
        super(c, deployment, config, config.links() || config.recorded());
        reference = FerriumProgram.binary(c).isEmpty();
        Ports http = addresses.forClients(c.options().baseHttpPort());
        Ports grpc = addresses.forClients(c.options().kv().baseGrpcPort());
        Ports raft = addresses.forPeers("raft", Question.HTTP, 0);
        for (int d : config.all())
            peers.put(d, new ConfigWriter.Peer(d, http.at(d), grpc.at(d), "n" + d + ":" + raft.number(d)));
        List<String> program = FerriumProgram.words(c);
        // the nodes of a real one talk to each other by their ports for clients
        var between = addresses.between().stream()
            .map(link -> reference ? link : link.leadingTo(http.at(Integer.parseInt(link.to())))).toList();
        if (config.links()) openLinks(between);
        if (config.recorded()) between.forEach(this::recordPeers);
        deployment.add(NodeGroup.numbered(config.name(), config.all()),
            node -> prepare(program, node.id(), environment(node.id(), between)));
        for (int id : config.all()) {
            connect(id);
            grpcs.put(id, c.closeAtEnd(grpc(id, reached(id, Api.GRPC), config.client())));
        }
    }

    private void recordPeers(Link link) {
        recordings().ofNodes().add(c.closeAtEnd(new ByteRecorder(link.name(), link.listen(), link.upstream())));
    }

    private Launch prepare(List<String> program, int id, Map<String, String> environment) {
        String name = config.nodeName(id);
        var file = new ConfigWriter(peers.get(id), List.copyOf(peers.values()), dataFolder(id));
        config.certificates().ifPresent(certificates -> file.secure(certificates.files(id), config.tls()));
        if (reference && deployment.isOnLossyDisks()) // so that power losses meet snapshots
            file.mutate("raft.snapshot_policy.entries_since_last_snapshot", 50);
        config.settings().forEach(file::mutate);
        List<String> line = new ArrayList<>(program);
        if (reference) line.add(1, "-Djdk.net.hosts.file=" + addresses.writeHosts(id, shown(name + ".hosts")));
        line.addAll(List.of("--config", file.write(shown(name + ".toml")).toString()));
        return Launch.of(line).onPorts(addresses.boundBy(id)).withEnvironment(environment);
    }

    /** Leads a real one over the links or recorders, if there are any. */
    private Map<String, String> environment(int id, List<Link> between) {
        if (reference || !config.links() && !config.recorded()) return ForwardProxy.environment(Optional.empty());
        var ways = between.stream().filter(link -> link.from().equals("" + id))
            .collect(Collectors.toMap(Link::upstream, Link::listen));
        Wire proxy = c.closeAtEnd(new Wire("proxy" + id, "127.0.0.1:0", new ForwardProxy(ways)));
        return ForwardProxy.environment(Optional.of(proxy));
    }

    private Path dataFolder(int id) { return deployment.folder(config.nodeName(id)).resolve("data"); }

    private FerriumGrpc grpc(int id, String address, ClientTls tls) { return FerriumGrpc.of(config.nodeName(id), address, tls, c.trail(), config.tls().scheme()); }

    @Override public String target() { return reference ? "the reference server, reference/ferrium.java" : "ferrium-server"; }

    @Override public Set<Capability> capabilities() {
        Set<Capability> all = EnumSet.complementOf(EnumSet.of(Capability.PEER_TLS, Capability.EXPIRY));
        if (!reference) all.removeAll(Set.of(Capability.PER_NODE_READ, Capability.BACKUP));
        return all;
    }

    @Override public void backup(int id, Path file) throws IOException {
        Reply pairs = raw(id).get("/backup").send();
        if (pairs.status() != 200) throw new IOException(pairs.status() + " " + pairs.text());
        Files.writeString(file, pairs.text());
    }

    @Override public void restore(int id, Path file) throws IOException {
        Files.copy(file, Files.createDirectories(dataFolder(id)).resolve("backup.json"));
    }

    @Override public boolean serves(int id) {
        return look(id).get("/health").attempt().filter(health -> health.status() == 200
            && health.text("status").equals("healthy") && health.text("service").equals("ferrium")).isPresent();
    }

    @Override public NodeView view(int id) { return status(id).view(); }

    @Override public Status status(int id) {
        JsonNode m = look(id).get("/metrics").attempt().filter(r -> r.status() == 200).map(Reply::json).orElse(null);
        if (m == null || !m.path("id").isInt()) return Status.of(NodeView.noAnswer(id, OptionalInt.empty()));
        OptionalInt leader = integer(m.path("current_leader"));
        var view = new NodeView(id, true, leader, integer(m.path("current_term")), Instant.now());
        JsonNode membership = m.at("/membership_config/membership");
        Set<Integer> voters = new TreeSet<>();
        membership.path("configs").forEach(config -> config.forEach(v -> voters.add(v.asInt())));
        Set<Integer> learners = new TreeSet<>();
        membership.path("nodes").fieldNames().forEachRemaining(name -> learners.add(Integer.valueOf(name)));
        learners.removeAll(voters);
        return new Status(view, m.path("state").asText(), voters, learners, membership.path("configs").size() > 1,
            number(m.path("last_log_index")), number(m.at("/last_applied/index")), number(m.at("/snapshot/index")));
    }

    /** A number beyond 32 bits is unknown rather than wrapped around. */
    static OptionalInt integer(JsonNode value) {
        boolean fits = value.isIntegralNumber() && value.canConvertToInt();
        return fits ? OptionalInt.of(value.asInt()) : OptionalInt.empty();
    }

    private static OptionalLong number(JsonNode value) { return value.isIntegralNumber() ? OptionalLong.of(value.asLong()) : OptionalLong.empty(); }

    /** What a node does not tell in one way is -1 there. */
    @Override public Map<String, OptionalInt> leaderByEachWay(int id) {
        Map<String, OptionalInt> told = new TreeMap<>();
        Http http = raw(id);
        told.put("/leader", integer(http.get("/leader").send().json().path("leader")));
        JsonNode metrics = http.get("/metrics").send().json();
        told.put("/metrics", integer(metrics.path("current_leader")));
        told.put("GetLeader", Unchecked.orElse(OptionalInt.of(-1), StatusRuntimeException.class,
            () -> grpcs.get(id).leader(KvClient.ATTEMPT)));
        OptionalInt self = OptionalInt.of(id);
        OptionalInt another = told.get("/leader").equals(self) ? OptionalInt.of(-1) : told.get("/leader");
        told.put("/is-leader", http.get("/is-leader").send().json().path("is_leader").asBoolean() ? self : another);
        told.put("state of /metrics", metrics.path("state").asText().equals("Leader") ? self : another);
        return told;
    }

    @Override public Answer ask(int id, Api api, Request request, Duration limit) {
        boolean grpc = request instanceof Request.Exists || request instanceof Request.Batch || api == Api.GRPC;
        return grpc ? grpcs.get(id).ask(request, limit) : super.ask(id, api, request, limit);
    }

    @Override protected Answer ask(Http http, int id, Request request) {
        return new FerriumHttp(http, config.tls().scheme()).ask(request);
    }

    @Override public Answer askAs(ClientTls stranger, int id, Api api, Request request, Duration limit) {
        if (api == Api.HTTP) return super.askAs(stranger, id, api, request, limit);
        try (FerriumGrpc grpc = grpc(id, peers.get(id).grpc(), stranger)) {
            return grpc.ask(request, limit);
        }
    }

    @Override protected Optional<Long> lastLog(Http http) {
        return http.get("/metrics").attempt().map(metrics -> metrics.number("last_log_index"));
    }

    @Override public OptionalInt nodeAt(Hint hint, Api api) {
        return config.all().stream().filter(id -> hint.apiUrl().equals(config.tls().scheme() + "://" + address(id))).mapToInt(id -> id).findFirst();
    }

    @Override public boolean foundsItself() { return false; }

    @Override public Answer announce(int id, int via) { return Answer.ok(); }

    @Override public String address(int id, Api api) { return api == Api.HTTP ? address(id) : peers.get(id).grpc(); }

    @Override public Map<String, List<String>> listeningAt(String address) { return Map.of("http", List.of("--http-addr", address), "grpc", List.of("--grpc-addr", address)); }

    @Override public List<String> storingLike(int id) { return List.of("--data-dir", dataFolder(id).toString()); }

    @Override public RawWrite rawWrite() {
        return new RawWrite("/write", (key, value) -> FerriumHttp.write("Set", key, value));
    }

    /** Leaders open the streams to their followers. */
    @Override public Link feed(int leader, int follower) { return links().named(addresses.name("raft", leader, follower)); }
}
