package systems.rimio;

import cluster.ClusterBuilder;
import cluster.LossyDisks;
import cluster.Node;
import cluster.OlderRelease;
import cluster.Port;
import cluster.Program;
import deploy.Deployment;
import deploy.Launch;
import deploy.NodeGroup;
import http.Relay;
import hunt.SimpleTarget;
import hunt.Target;
import hunt.keys.KeyWorkload;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import kit.Case;
import kit.Options;
import kit.Skipped;
import kit.Unchecked;
import systems.etcd.Etcd;
import systems.products.ReferenceServer;
import systems.redis.OwnRedis;
import systems.redis.RedisStore;
import systems.s3.S3Bucket;

/**
 * Clusters of the object store (docs/contracts/object-store.md): the reference server of this collection, or any binary
 * with the same command line given by {@code --binary}.
 *
 * <pre>
 * try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) { ... }
 * </pre>
 */
public final class Rimio extends ClusterBuilder<Rimio> {
    private static final int DEFAULT_SLOTS = 32;
    /** Many slots make a start slow (docs/contracts/object-store.md#times-and-limits). */
    private static final int EMBEDDED_SLOTS = 16;
    private final Case c;
    private final Profile profile;
    private int nodes = 1;
    private int minWriteReplicas = 1;
    private int totalSlots;
    private Optional<String> archivePrefix = Optional.empty();
    private Optional<S3Bucket> archiveBucket = Optional.empty();
    private OwnRedis ownRedis;
    private Etcd etcd;
    private boolean embedded;
    private boolean relayed;
    private String namespace;
    private final Map<String, Relay> relays = new HashMap<>();

    private Rimio(Case c) {
        this.c = c;
        profile = Profile.named(c.options().profile());
        totalSlots = c.options().totalSlots().orElse(DEFAULT_SLOTS);
    }

    public static Rimio cluster(Case c) { return new Rimio(c); }

    /** Starts the next cluster of a hunt. Any write quorum of at least a majority has the same guarantees. */
    public static Target huntTarget(Case c, Target.Setup setup) {
        Rimio wanted = cluster(c).nodes(c.options().nodesOr(3) == 1 ? 1 : 3)
            .minWriteReplicas(setup.choices().rotate("min-write-replicas", List.of(2, 2, 3)))
            .totalSlots(setup.choices().choose("total-slots", 8, 1, 32));
        wanted.links = setup.links() && wanted.nodes > 1;
        wanted.lossyDisks = setup.lossyDisks();
        RimioCluster cluster = wanted.start();
        var workload = new KeyWorkload(c, cluster.deployment(), cluster.deployment().ids(), new BlobAccess(cluster));
        return SimpleTarget.of(cluster, workload::run);
    }

    /** Clusters whose nodes can also {@code join}; a case about that is skipped in a profile without it. */
    public static Rimio joining(Case c) { return new Rimio(c).having(Profile::hasJoin, "no join in this profile"); }

    /** Clusters whose primaries archive what came without a copy; a case about that is skipped in a profile without it. */
    public static Rimio archivingLate(Case c) { return new Rimio(c).having(Profile::hasArchiveLifecycle, "no archive lifecycle in this profile"); }

    /** Clusters that keep the registry among their nodes: node 1 founds it, the others come by node 1; skipped in a profile without it. */
    public static Rimio embedded(Case c) {
        var rimio = joining(c).having(Profile::hasEmbed, "no embedded registry in this profile");
        rimio.embedded = true;
        rimio.totalSlots = c.options().totalSlots().orElse(EMBEDDED_SLOTS);
        return rimio;
    }

    private Rimio having(Predicate<Profile> capability, String otherwise) {
        if (!capability.test(profile)) throw new Skipped(otherwise);
        return this;
    }

    /** Keeps the registry in a Redis of this case alone, in place of the one that cases share. */
    public Rimio registry(OwnRedis redis) {
        ownRedis = redis;
        return this;
    }

    /** Keeps the registry in this etcd. */
    public Rimio registry(Etcd store) {
        etcd = store;
        return this;
    }

    /** A fixed namespace, such as the {@code default} of {@code join}; only in a registry of the case's own. */
    public Rimio namespace(String name) {
        namespace = name;
        return this;
    }

    /** At least this many nodes; {@code --nodes} may ask for more. Without this call there is one, whatever the flag says. */
    public Rimio nodes(int needed) {
        nodes = c.options().nodes(needed);
        return this;
    }

    /** W of the configuration; {@code --min-write-replicas} wins where there are several nodes. */
    public Rimio minWriteReplicas(int replicas) {
        minWriteReplicas = nodes == 1 ? 1 : c.options().minWriteReplicas().orElse(replicas);
        return this;
    }

    /** Slots of a case that is about them; otherwise 32, or {@code --total-slots}. */
    public Rimio totalSlots(int slots) {
        totalSlots = slots;
        return this;
    }

    /** Nodes reach each other by relays, so that one can answer errors to the others while it serves the case: {@code node(2).answersErrors(500)}. */
    public Rimio relayed() {
        relayed = true;
        return this;
    }

    /** With an archive in Redis under this key prefix; all keys below it are deleted at the end. */
    public Rimio archive(String keyPrefix) {
        archivePrefix = Optional.of(keyPrefix);
        return this;
    }

    /** With an archive in this bucket. */
    public Rimio archive(S3Bucket bucket) {
        archiveBucket = Optional.of(bucket);
        return this;
    }

    /** Starts all nodes side by side and waits until every node sees every node healthy and resolves a slot. */
    public RimioCluster start() {
        RimioCluster cluster = prepare();
        c.setUp(cluster::startAll);
        c.setUp(() -> LossyDisks.settle(c));
        return cluster;
    }

    /** Writes the configurations and starts nothing. */
    public RimioCluster prepare() { return c.settingUp(this::make); }

    private RimioCluster make() {
        Options options = c.options();
        RedisStore redis = ownRedis != null ? ownRedis.store() : RedisStore.of(c);
        Program program = options.binary().map(file -> Program.of(file, options, c.repository()))
            .orElseGet(() -> new Program(ReferenceServer.command(c, "rimio")));
        String run = Long.toString(System.nanoTime() & 0xffffff, 36) + Long.toString(ProcessHandle.current().pid(), 36);
        String namespace = this.namespace != null ? this.namespace : "cb-" + c.header().id() + "-" + run;
        if (etcd != null) c.closeAtEnd(etcd.owning("/" + profile.keyPrefix() + "/" + namespace + "/"));
        else if (ownRedis == null && !embedded) c.closeAtEnd(redis.owning(profile.keyPrefix() + ":" + namespace + "*"));
        List<Port> ports = IntStream.range(0, nodes).mapToObj(i -> options.basePort() == 0 ? Port.free() : Port.fixed(options.basePort() + i)).toList();
        List<String> ids = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i + "-" + run).toList();
        var deployment = Deployment.local(c).withLinks(links).onLossyDisks(lossyDisks);
        deployment.createFolders(ids);
        List<RimioConfig.Member> members = IntStream.range(0, nodes).mapToObj(i -> member(deployment, ids, i, ports.get(i))).toList();
        Optional<RedisArchive> archive = archivePrefix.map(prefix -> new RedisArchive(c, redis, prefix));
        var plain = new RimioConfig(namespace, registryUrl(redis, ports), members, minWriteReplicas, totalSlots);
        Optional<RimioConfig.Archive> block = archive.map(RedisArchive::config).or(() -> archiveBucket.map(RimioConfig.S3Block::new));
        var config = block.map(plain::withArchive).orElse(plain);
        List<RimioNode> made = IntStream.range(0, nodes).mapToObj(i -> node(deployment, program, embedded && i == 0 ? config.withSeeds() : config, members.get(i), ports.get(i))).toList();
        if (upgradable) deployment.beginAs(OlderRelease.ofProgram(options));
        var cluster = new RimioCluster(c, profile, redis, archive, config, made, deployment);
        return c.closeAtEnd(cluster);
    }

    private RimioConfig.Member member(Deployment deployment, List<String> ids, int index, Port port) {
        String id = ids.get(index);
        Path disk = Unchecked.get(() -> Files.createDirectories(deployment.folder(id).resolve("disk0")));
        String served = relayed ? relay(id, port) : port.address();
        return new RimioConfig.Member(id, port.address(), deployment.advertise(id, served, ids), disk);
    }

    private String relay(String id, Port port) {
        var relay = c.closeAtEnd(new Relay("http://" + port.address()));
        relays.put(id, relay);
        return URI.create(relay.url()).getAuthority();
    }

    private String registryUrl(RedisStore redis, List<Port> ports) {
        if (embedded) return "cluster://" + ports.getFirst().address();
        return etcd != null ? etcd.url() : redis.url();
    }

    private RimioNode node(Deployment deployment, Program program, RimioConfig config, RimioConfig.Member member, Port port) {
        Path file = c.workspace().file("nodes").resolve(member.id() + ".yaml");
        String yaml = config.yaml(member.id());
        UnaryOperator<List<String>> line = words -> program.with(withFlags(words));
        var start = line.apply(profile.arguments(file.toString(), member.id(), false));
        var process = deployment.add(member.id(),
            _ -> Launch.of(start).onPorts(List.of(port)).withEnvironment(environment(member, yaml)));
        var node = new RimioNode(c, profile, process, member, file, line, Optional.ofNullable(relays.get(member.id())));
        node.configure(config);
        return deployment.manage(NodeGroup.NODE, node);
    }

    /** The reference server alone knows defects and, for the older profiles, its generation by flag. */
    private List<String> withFlags(List<String> given) {
        if (!c.options().target().equals("reference")) return given;
        List<String> words = new ArrayList<>(given);
        if (profile != Profile.RIMIO) words.addAll(List.of("--profile", profile.name()));
        c.options().defects().forEach(d -> words.addAll(List.of("--defect", d)));
        return words;
    }

    /**
     * Variables with the profile's prefix would overlay the file, so none is inherited. A node without a TLS address
     * gets one root certificate: Rimio reads those of the system for 0.2 s, and all else of its start takes 0.015 s.
     */
    private Map<String, String> environment(RimioConfig.Member member, String yaml) {
        var all = new HashMap<>(Map.of("RUST_LOG", Node.rustLogOr(profile.rustLog())));
        all.put("TMPDIR", member.disk().getParent().toString());
        if (!yaml.matches("(?s).*(https|rediss)://.*"))
            all.put("SSL_CERT_FILE", c.repository().root().resolve("lib/systems/rimio/one-root.pem").toString());
        return Node.without(profile.environmentPrefix(), all);
    }
}
