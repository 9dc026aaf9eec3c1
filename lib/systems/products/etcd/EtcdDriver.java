package systems.products.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import cluster.OlderRelease;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import deploy.Deployment;
import driver.Told;
import http.Http;
import http.NoAnswer;
import http.Reply;
import hunt.AdminAction;
import hunt.keys.KeyAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import kit.Case;
import kit.Options;
import kit.SetupError;
import kit.Skipped;
import kit.text.Json;
import systems.kv.Answer;
import systems.kv.Api;
import systems.kv.Capability;
import systems.kv.KvConfig;
import systems.kv.RawWrite;
import systems.kv.Reconfiguration;
import systems.kv.Request;
import systems.kv.Status;
import systems.published.Program;
import systems.quorum.NodeView;

/** Real etcd by its JSON gateway (docs/contracts/key-value.md#how-etcd-is-asked). Its nodes form a cluster by themselves, and pass requests on to their leader. */
public final class EtcdDriver extends EtcdProcesses {
    /** @param program else the one that the command line names, or the one on the PATH */
    public EtcdDriver(Case c, Deployment deployment, KvConfig config, Optional<Path> program) { super(c, deployment, config, program); }

    @Override public Set<Capability> capabilities() {
        return EnumSet.of(Capability.PER_NODE_READ, Capability.LEARNER, Capability.EXISTED_FLAG, Capability.BATCH, Capability.PEER_TLS, Capability.RAW_REQUESTS, Capability.SNAPSHOT_SOON,
            Capability.LINK_FAULTS, Capability.EXPIRY, Capability.BACKUP);
    }

    @Override public OlderRelease older(Options options) {
        return options.olderVersion().map(version -> OlderRelease.ofPrograms(Program.ETCD.of(version), binary))
            .orElseGet(() -> OlderRelease.ofProgram(options));
    }

    @Override public String runs(int id) { return "etcd " + raw(id).get("/version").send().json().path("etcdserver").asText(); }

    @Override public boolean serves(int id) {
        return look(id).get("/health").attempt().filter(health -> health.text().contains("true")).isPresent();
    }

    private static Reply post(Http http, String path, Object body) {
        return http.request("POST", "/v3/" + path).json(Json.MAPPER.valueToTree(body)).send();
    }

    private JsonNode look(int id, String path) { return post(look(id), path, Map.of()).json(); }

    /** Leader and term as Raft itself has them at one moment; in maintenance/status the term is that of the last entry applied, and comes later than the leader. */
    @Override public NodeView view(int id) {
        try {
            JsonNode raft = look(id).get("/debug/vars").send().json().path("raft.status");
            boolean stopped = raft.path("id").asText("0").equals("0"); // a node that ends serves on for a moment, and then all is 0
            if (!raft.path("term").isInt() || stopped) return NodeView.noAnswer(id, OptionalInt.empty());
            String leader = Long.toUnsignedString(Long.parseUnsignedLong(raft.path("lead").asText("0"), 16));
            if (!leader.equals("0") && !members.containsKey(leader)) memberList(id);
            OptionalInt named = members.containsKey(leader) ? OptionalInt.of(members.get(leader)) : OptionalInt.empty();
            return new NodeView(id, true, named, OptionalInt.of(raft.path("term").asInt()), Instant.now());
        } catch (NoAnswer e) {
            return NodeView.noAnswer(id, OptionalInt.empty());
        }
    }

    JsonNode memberList(int id) {
        JsonNode list = look(id, "cluster/member/list").path("members");
        list.forEach(m -> learn(m.path("ID").asText(), m.path("peerURLs").path(0).asText()));
        return list;
    }

    @Override public Status status(int id) {
        try {
            JsonNode status = look(id, "maintenance/status");
            NodeView view = view(id);
            if (!view.answered()) return Status.of(view);
            Set<Integer> voters = new TreeSet<>();
            Set<Integer> learners = new TreeSet<>();
            memberList(id).forEach(m -> (m.path("isLearner").asBoolean() ? learners : voters).add(members.getOrDefault(m.path("ID").asText(), -1)));
            String state = learners.contains(id) ? "Learner" : view.isLeader() ? "Leader" : "Follower";
            return new Status(view, state, voters, learners, false, number(status, "raftIndex"), number(status, "raftAppliedIndex"), OptionalLong.empty());
        } catch (NoAnswer e) {
            return Status.of(NodeView.noAnswer(id, OptionalInt.empty()));
        }
    }

    private static OptionalLong number(JsonNode status, String field) { return status.has(field) ? OptionalLong.of(status.path(field).asLong()) : OptionalLong.empty(); }

    @Override public Map<String, OptionalInt> leaderByEachWay(int id) {
        String leader = post(raw(id), "maintenance/status", Map.of()).json().path("leader").asText("");
        return Map.of("raft.status", view(id).currentLeader(), "maintenance/status", members.containsKey(leader) ? OptionalInt.of(members.get(leader)) : OptionalInt.empty());
    }

    @Override protected Optional<Long> lastLog(Http http) {
        var status = http.request("POST", "/v3/maintenance/status").json(Json.MAPPER.createObjectNode());
        return status.attempt().map(reply -> reply.number("raftIndex"));
    }

    @Override protected Answer ask(Http http, int id, Request request) {
        return switch (request) {
            case Request.Put put -> said(post(http, "kv/put", pair(put.key(), put.value())), r -> Answer.ok());
            case Request.Get get -> said(post(http, "kv/range", key(get.key())), r -> Answer.read(value(r)));
            case Request.LocalGet get ->
                said(post(http, "kv/range", key(get.key()).put("serializable", true)), r -> Answer.read(value(r)));
            case Request.Exists exists ->
                said(post(http, "kv/range", key(exists.key())), r -> Answer.exists(value(r).isPresent()));
            case Request.Delete delete -> said(post(http, "kv/deleterange", key(delete.key())),
                r -> Answer.deleted(Optional.of(r.number("deleted") > 0)));
            case Request.Batch batch ->
                said(post(http, "kv/txn", transaction(batch)), r -> Answer.batch(r.json().path("responses").size()));
            case Request.AddLearner learner ->
                member(http, "add", Map.of("isLearner", true, "peerURLs", List.of(peerUrl(learner.id()))));
            case Request.ChangeMembership change -> change(http, id, change.voters());
            case Request.Initialize _ -> Answer.rejected("the nodes of etcd form a cluster by themselves");
        };
    }

    private static Answer member(Http http, String action, Map<String, Object> body) {
        return said(post(http, "cluster/member/" + action, body), r -> Answer.ok());
    }

    @Override public void setFor(int id, String key, String value, Duration time) {
        String lease = post(raw(id), "lease/grant", Map.of("TTL", time.toSeconds())).json().path("ID").asText();
        Reply put = post(raw(id), "kv/put", pair(key, value).put("lease", lease));
        if (put.status() != 200) throw new SetupError("no key with a lease: " + put.status() + " " + put.text());
    }

    /** The gateway sends the file in pieces, each in a line of its own. */
    @Override public void backup(int id, Path file) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            for (String line : post(raw(id), "maintenance/snapshot", Map.of()).text().lines().toList()) {
                byte[] piece = Json.MAPPER.readTree(line).at("/result/blob").binaryValue();
                if (piece == null) throw new IOException(line);
                out.write(piece);
            }
        }
    }

    /** @param success what it means */
    private static Answer said(Reply r, Function<Reply, Answer> success) {
        if (r.status() == 200) return success.apply(r);
        String text = r.status() + " " + r.text().strip();
        boolean refused = r.status() < 500 || text.contains("no leader");
        return refused ? Answer.rejected(text) : Answer.unknown(text);
    }

    static ObjectNode key(String key) { return Json.MAPPER.createObjectNode().put("key", key.getBytes(UTF_8)); }

    static ObjectNode pair(String key, String value) { return key(key).put("value", value.getBytes(UTF_8)); }

    private static ObjectNode transaction(Request.Batch batch) {
        ObjectNode txn = Json.MAPPER.createObjectNode();
        var puts = txn.putArray("success");
        batch.pairs().forEach(p -> puts.addObject().set("requestPut", pair(p.key(), p.value())));
        return txn;
    }

    private static Optional<String> value(Reply r) {
        JsonNode found = r.json().path("kvs").path(0);
        return found.isMissingNode() ? Optional.empty() : Optional.of(new String(Base64.getDecoder().decode(found.path("value").asText("")), UTF_8));
    }

    /** Promotes learners first, then removes who is not wanted; what is refused ends it. Nothing to do still takes a decision of all: an address is confirmed. */
    private Answer change(Http http, int id, Set<Integer> voters) {
        Answer last = member(http, "update", Map.of("ID", self(id), "peerURLs", List.of(peerUrl(id))));
        if (!last.acked()) return last;
        for (JsonNode m : memberList(id)) {
            boolean wanted = voters.contains(members.getOrDefault(m.path("ID").asText(), -1));
            String action = wanted && m.path("isLearner").asBoolean() ? "promote" : !wanted && !m.path("isLearner").asBoolean() ? "remove" : "";
            if (!action.isEmpty()) last = member(http, action, Map.of("ID", m.path("ID").asText()));
            if (!last.acked()) return last;
        }
        return last;
    }

    /** etcd's own id of a member. */
    private String self(int id) {
        if (!members.containsValue(id)) memberList(id);
        return members.entrySet().stream().filter(m -> m.getValue() == id).map(Map.Entry::getKey).findFirst().orElse("0");
    }

    /** In its first seconds a cluster refuses new members as unhealthy. */
    @Override public Answer announce(int id, int via) {
        return ask(via, Api.HTTP, new Request.AddLearner(id, ""), LOOK_LIMIT.multipliedBy(2));
    }

    @Override public Map<String, List<String>> listeningAt(String address) {
        if (deployment.isOnPrivateNetwork())
            throw new Skipped("a node on a host of its own has no port conflicts; use --network proxies");
        String url = config.tls().scheme() + "://" + address;
        return Map.of("client", List.of("--listen-client-urls", url), "peer", List.of("--listen-peer-urls", url));
    }

    @Override public List<String> storingLike(int id) { return List.of("--data-dir", dataFolder(id).toString()); }

    @Override public RawWrite rawWrite() { return new RawWrite("/v3/kv/put", EtcdDriver::pair); }

    /** A request of an operator. */
    JsonNode operate(int id, String path, Object body) throws IOException {
        Reply reply = post(look(id).within(c.options().requestTimeout(KeyAccess.TIMEOUT)), path, body);
        if (reply.status() != 200) throw new IOException(reply.status() + " " + reply.text());
        return reply.json();
    }

    @Override public KeyAccess keyAccess() {
        return new EtcdAccess(c, deployment.choices(), config.all(), id -> address(id, Api.HTTP));
    }

    @Override public Map<String, AdminAction> actions() { return new EtcdOperator(this, config.ids()).actions(); }

    @Override public Optional<Reconfiguration> reconfiguration() { return Optional.of(new EtcdOperator(this, config.ids())); }

    @Override public Told glance(int id) {
        JsonNode status = look(id, "maintenance/status");
        Integer leader = members.get(status.path("leader").asText());
        return (leader == null ? Told.noLeader() : Told.leader(leader)).inTerm(status.required("raftTerm").asInt())
            .applied(status.path("raftAppliedIndex").asLong());
    }
}
