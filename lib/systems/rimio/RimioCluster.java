package systems.rimio;

import static java.nio.charset.StandardCharsets.UTF_8;

import cluster.Cluster;
import cluster.Wait;
import cluster.Wait.Seen;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import deploy.Deployment;
import http.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kit.Case;
import kit.Names;
import kit.Patience;
import kit.SetupError;
import kit.Together;
import kit.Unchecked;
import kit.text.Json;
import redis.clients.jedis.Jedis;
import systems.quorum.Breakable;
import systems.quorum.JudgedCluster;
import systems.quorum.LinkFaults;
import systems.redis.RedisStore;

/** A running (or prepared) cluster of the object store. */
public final class RimioCluster extends JudgedCluster implements Breakable {
    private static final Duration READY_LIMIT = Duration.ofSeconds(45);
    /** By chance, a path of so many falls into a slot that has its share. */
    private static final int TRIES_PER_SLOT = 100;
    private static final Duration VOTERS = Duration.ofSeconds(15);
    /** The cases that judge names alone: as they are, and in the URL of an archive. */
    private static final String NAMES = "054";
    private static final String ARCHIVED_NAMES = "011";
    private static final String NAMES_IN_S3 = "012";
    private final Profile profile;
    private final RedisStore redis;
    private final Optional<RedisArchive> archive;
    private final RimioConfig config;
    private final List<RimioNode> nodes;
    private final LinkFaults network;
    private final Names names;
    private final Names buckets;

    RimioCluster(Case c, Profile profile, RedisStore redis, Optional<RedisArchive> archive, RimioConfig config, List<RimioNode> nodes, Deployment deployment) {
        super(c, deployment);
        this.profile = profile;
        this.redis = redis;
        this.archive = archive;
        this.config = config;
        this.nodes = nodes;
        consistsOf(new Cluster(nodes.stream().map(RimioNode::process).toList()));
        // nodes connect on demand, so no link has to hold a connection; each fault watches for traffic
        network = deployment.useNetwork(
            new LinkFaults(c, deployment.network()::links, id -> node(id).id(), () -> "", waiting, READY_LIMIT));
        names = config.archive().isEmpty() ? Names.of(c, NAMES) : Names.of(c, NAMES, ARCHIVED_NAMES, NAMES_IN_S3);
        buckets = Names.buckets(c, NAMES);
    }

    /** A path, or a key of S3, from the list of names that bite, always the same for a plain one such as {@code photos/kept}; its folder stays. */
    public String path(String plain) { return names.of(plain); }

    /** A bucket from the same list, always the same for a plain one such as {@code uploads}. */
    public String bucket(String plain) { return buckets.of(plain); }

    /** Node by its number, counted from 1. */
    @Override public RimioNode node(int number) { return nodes.get(number - 1); }

    public List<RimioNode> nodes() { return nodes; }

    public RimioConfig config() { return config; }

    public Profile profile() { return profile; }

    public RedisStore redis() { return redis; }

    /** A Jedis connection to the Redis that holds the registry. It is closed at the end of the case. */
    public Jedis jedis() { return c.closeAtEnd(redis.connect()); }

    /** The archive of a cluster that was made with one. */
    public RedisArchive archive() { return archive.orElseThrow(() -> new SetupError("this cluster has no archive: Rimio.archive(prefix) gives it one")); }

    /** W, the number of replicas that must hold a write: max(1, min(min_write_replicas, replicas)). */
    public int writeQuorum() { return Math.max(1, Math.min(config.minWriteReplicas(), replicas())); }

    /** Replicas of a slot: min(3, nodes). */
    public int replicas() { return Math.min(3, nodes.size()); }

    /** The slot of a path, as node 1 resolves it. */
    public int slotOf(String path) { return (int) node(1).blobs().resolve(path).number("slot_id"); }

    /** As many paths that begin with {@code prefix} as asked for that all fall into one slot; their names bite, and every second one is below the one before it. */
    public List<String> pathsInOneSlot(String prefix, int count) {
        return pathsInSlot(slotOf(prefix + 0), prefix, count);
    }

    /** As many paths that begin with {@code prefix} as asked for that fall into the given slot. */
    public List<String> pathsInSlot(int slot, String prefix, int count) { return paths(prefix, count, path -> slotOf(path) == slot); }

    private List<String> paths(String prefix, int count, Predicate<String> fits) {
        List<String> found = new ArrayList<>();
        for (int i = 0; found.size() < count; i++) {
            if (i > TRIES_PER_SLOT * config.totalSlots()) throw SetupError.ofServer("slots.every-slot-has-paths", "of " + i + " paths, " + found.size() + " are stored where the case needs them", "");
            String path = names.candidate(prefix, found, i);
            if (fits.test(path)) found.add(path);
        }
        return found;
    }

    /** As many paths that begin with {@code prefix} as asked for whose replicas are all among the first {@code count} nodes, as node 1 resolves them. */
    public List<String> pathsOnFirst(int count, String prefix, int paths) {
        Set<String> ids = nodes.stream().limit(count).map(RimioNode::id).collect(Collectors.toSet());
        return c.settingUp(() -> paths(prefix, paths, path -> ids.containsAll(replicasOf(path))));
    }

    private Set<String> replicasOf(String path) {
        return Json.values(node(1).blobs().resolve(path).json().path("replicas")).map(JsonNode::asText).collect(Collectors.toSet());
    }

    /** The newest head of a path that any living replica holds, as its internal route tells it. */
    public Reply newestHead(String path) {
        int slot = slotOf(path);
        return nodes.stream().filter(RimioNode::isAlive).map(n -> n.internal().head(slot, path)).max(Comparator.comparingLong(r -> r.number("generation"))).orElseThrow();
    }

    /**
     * The persisted cluster state: as this node tells it, or, where a profile has no such route, as the registry
     * keeps it. A missing node when there is none.
     */
    public JsonNode bootstrap(RimioNode node) { return profile.hasClusterRoutes() ? node.internal().bootstrap().json().path("state") : persistedBootstrap(); }

    /** The cluster state as the registry keeps it; a missing node when there is none. */
    public JsonNode persistedBootstrap() { return persistedBootstrap(config.namespace()); }

    /** The cluster state that the registry keeps for a namespace; a missing node when there is none. */
    public JsonNode persistedBootstrap(String namespace) {
        byte[] state = redis.get(bootstrapKey(namespace));
        return state == null ? MissingNode.getInstance() : Unchecked.get(() -> Json.MAPPER.readTree(state));
    }

    /** Watches the cluster state of a namespace as the registry keeps it. */
    public BootstrapWatch watchBootstrap(String namespace) { return new BootstrapWatch(redis.connect(), bootstrapKey(namespace)); }

    private String bootstrapKey(String namespace) { return profile.keyPrefix() + ":" + namespace + ":bootstrap:state"; }

    /** Writes a record of a node into the registry, beside those that the nodes keep there. @param record any text */
    public void writeNodeRecord(String id, String record) { redis.set(nodeKey(id), record.getBytes(UTF_8)); }

    private String nodeKey(String id) { return profile.keyPrefix() + ":" + config.namespace() + ":nodes:" + id; }

    /** Removes the records of all nodes from the registry, as an outage does that lasts longer than they live. */
    public void expireNodeRecords() { nodes.forEach(n -> redis.delete(nodeKey(n.id()))); }

    /**
     * The nodes that each living node lists as healthy, asked until all living ones are, or the time is over. The answers are
     * never tampered with: a check of what took its time cannot ask again.
     */
    public List<Set<String>> healthyWithin(Duration limit) {
        List<RimioNode> living = nodes.stream().filter(RimioNode::isAlive).toList();
        return c.settingUp(() -> Patience.lastWhile(all -> all.stream().anyMatch(seen -> seen.size() < living.size()),
            limit, () -> living.stream().map(RimioCluster::healthySeenBy).toList()));
    }

    /** The nodes that one lists as healthy; none if it does not tell. As {@link #healthyWithin}, never tampered with. */
    public Set<String> healthyAsSeenBy(RimioNode node) { return c.settingUp(() -> healthySeenBy(node)); }

    private static Set<String> healthySeenBy(RimioNode node) {
        return node.blobs().raw("GET", "/nodes").attempt().stream().flatMap(r -> Json.values(r.json().path("nodes")))
            .filter(n -> n.path("status").asText().equalsIgnoreCase("healthy")).map(n -> n.path("node_id").asText())
            .collect(Collectors.toCollection(TreeSet::new));
    }

    void startAll() {
        deployment.launch(deployment.ids());
        try {
            awaitReady();
        } catch (SetupError e) {
            judged = true; // told by the error itself, with exit code and log
            throw e;
        }
    }

    /** Waits until every living node sees exactly the living nodes as healthy members and resolves a slot. */
    public void awaitReady() {
        List<RimioNode> living = nodes.stream().filter(RimioNode::isAlive).toList();
        processes.requireAlive(); // a node that has ended already would else be taken for one that should not run
        c.setUp(() -> Together.each(living, node -> awaitReady(node, living)));
    }

    /** Lets the time pass in which a joiner of an embedded registry becomes a voter; nothing tells when it is one (docs/contracts/object-store.md#times-and-limits). */
    public void awaitVoters() {
        c.settingUp(() -> Patience.lastWhile(List::isEmpty, VOTERS, processes::endedByThemselves));
        processes.requireAlive();
    }

    private void awaitReady(RimioNode node, List<RimioNode> living) {
        Set<String> wanted = new TreeSet<>(living.stream().map(RimioNode::id).toList());
        Wait.until(node.id() + " answers /health", READY_LIMIT, processes, () -> ok(node.probe().get("/health").send()));
        Wait.until(node.id() + " sees " + wanted + " healthy", READY_LIMIT, processes, () -> {
            Set<String> seen = healthySeenBy(node);
            return seen.containsAll(wanted) ? Seen.done(true) : Seen.notYet("healthy: " + seen);
        });
        Wait.until(node.id() + " resolves a slot", READY_LIMIT, processes, () -> ok(node.blobs().resolve("ready")));
        node.isBack();
    }

    private static Seen<Reply> ok(Reply reply) { return reply.status() == 200 ? Seen.done(reply) : Seen.notYet(reply.toString()); }

    @Override public void kill(Integer... ids) { for (int id : ids) node(id).kill(); }

    @Override public void restart(Integer... ids) {
        for (int id : ids) node(id).launch();
        awaitReady();
    }

    @Override public LinkFaults network() { return network; }

    @Override public List<String> whereabouts() { return nodes.stream().flatMap(n -> n.whereabouts().stream()).toList(); }

    @Override protected void end() {
        nodes.forEach(RimioNode::closeClients);
        deployment.close();
    }
}
