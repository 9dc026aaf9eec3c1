package systems.kv;

import cluster.LossyDisks;
import com.google.common.collect.ImmutableMap;
import driver.KeyValueServer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kit.ByHand;
import kit.Case;
import kit.HuntOptions;
import kit.KvOptions;
import kit.Options;
import kit.Repository;
import kit.SeededDefect;
import kit.cli.OptionsShown;
import kit.program.ProjectProgram;
import systems.KeyValue;
import systems.own.SystemWithDrivers;
import systems.own.Topology;
import systems.products.ReferenceServer;

/** The replicated key-value store: Ferrium or its reference server, or etcd. */
public final class ThisSystem extends SystemWithDrivers<KeyValueServer> {
    private static final String FERRIUM = "ferrium";
    private static final String ETCD = "etcd";
    private static final String ZOOKEEPER = "zookeeper-kv";
    private static final String JGROUPS_RAFT = "jgroups-raft";
    private static final String MICRORAFT = "microraft";
    private static final String SOFA_JRAFT = "sofa-jraft";
    private static final ImmutableMap<String, String> DRIVERS = ImmutableMap.of(
            "mongodb",
            "MongoReplicaSet",
            ZOOKEEPER,
            "ApacheZooKeeper",
            JGROUPS_RAFT,
            "JGroupsRaft",
            "hashicorp-raft",
            "HashicorpRaft",
            "dragonboat",
            "Dragonboat",
            MICRORAFT,
            "MicroRaft",
            SOFA_JRAFT,
            "SofaJRaft");
    /** Targets whose nodes read a configuration file. */
    public static final Set<String> HAVE_FILES = Set.of(REFERENCE, FERRIUM);

    public ThisSystem() {
        super("key-value store", 201, 299, KeyValueServer.class);
        bundledDrivers = DRIVERS;
        targets = Stream.concat(Stream.of(REFERENCE, FERRIUM, ETCD), DRIVERS.keySet().stream())
                .toList();
        versionedTargets = Set.of(ETCD, ZOOKEEPER, JGROUPS_RAFT, MICRORAFT, SOFA_JRAFT);
        products = List.of(ETCD);
        builder = "KeyValue";
        byHand = new ByHand(ThisSystem::startByHand, """
            import systems.*;
            import systems.kv.*;
            var client = cluster.client();
            var faults = new Faults<KvNode>(c, cluster::node, KvNode::stop, KvNode::restart);
            """);
        faults = Map.of(
                "kill", "206",
                "stop", "210",
                "pause", "231",
                "partition", "211",
                "power loss", "234",
                "full disk", "235",
                "clock skew", "237",
                "upgrade", "236");
    }

    @Override
    public String name() {
        return FERRIUM;
    }

    @Override
    public Set<String> flags() {
        Set<String> flags = new HashSet<>(OptionsShown.flagsOf(new KvOptions()));
        flags.addAll(List.of(
                "--nodes",
                "--time-scale",
                "--max-nodes",
                "--base-http-port",
                "--build-if-missing",
                "--toxiproxy-bin",
                "--runs",
                "--schedule",
                "--shrink-minutes",
                "--minutes",
                "--moment",
                "--duration-seconds"));
        return HuntOptions.flagsAnd(flags);
    }

    @Override
    public String target(Options options) {
        return options.targetGiven()
                .or(() -> options.kv().etcdBinary().map(_ -> ETCD))
                .orElseGet(() -> program(options).isPresent() ? FERRIUM : REFERENCE);
    }

    /** A real {@code ferrium-server}, however it is named. */
    public static Optional<Path> program(Options options) {
        return options.ferriumBinary().or(() -> options.binary(new ThisSystem()));
    }

    @Override
    public boolean takesBinary(Options options) {
        return options.targetGiven().filter(REFERENCE::equals).isEmpty();
    }

    @Override
    public boolean takesAt(Options options) {
        return options.driver().isPresent();
    }

    @Override
    public List<ProjectProgram> projectPrograms(Options options) {
        boolean isOpen = options.targetGiven().orElse(FERRIUM).equals(FERRIUM)
                && options.kv().etcdBinary().isEmpty()
                && program(options).isEmpty();
        return isOpen ? List.of(new ProjectProgram("ferrium-server", "--ferrium-binary")) : List.of();
    }

    @Override
    public Optional<Path> programUnderTest(Options options) {
        return switch (target(options)) {
            case FERRIUM -> program(options);
            case ETCD -> options.kv().etcdBinary().or(() -> options.binary(this));
            default -> options.binary(this);
        };
    }

    /** Three nodes, or as many as {@code --nodes} says. Ferrium and its reference server get mutual TLS. */
    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        int nodes = c.options().nodesOr(3);
        boolean hasPeers = nodes > 1 && !Topology.of(c, KeyValueServer.class).isOneNode();
        boolean hasTls = HAVE_FILES.contains(c.options().target(c.header()));
        return new ByHand.Built<>(KeyValue.cluster(c).nodes(nodes), "KeyValue.cluster(c).nodes(" + nodes + ")")
                .with(c.options().driver().isPresent(), "anyTopology()", KeyValue::anyTopology)
                .with(hasTls, "tls(TlsMode.MTLS)", wanted -> wanted.tls(TlsMode.MTLS))
                .with(withFaults && hasPeers, "links()", KeyValue::links)
                .with(withFaults && LossyDisks.unavailable(c).isEmpty(), "onLossyDisks()", KeyValue::onLossyDisks)
                .then("start()", KeyValue::start);
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return ReferenceServer.defects(repository, name());
    }

    @Override
    public String skeleton() {
        var header = List.of("//TAGS quick", "//TIMEOUT 240", "//MEMORY_MIB 900");
        var imports = List.of("systems.KeyValue", "systems.kv.Answer");
        return newCase(header, "org.hamcrest.Matchers.*", imports, """
            try (var cluster = KeyValue.cluster(c).nodes(3).start()) {
                c.step("a value is acknowledged", () -> c.check("set.acked", cluster.client().set(cluster.key("a"), "b").said(), is(Answer.ACKED)));
            }
            """);
    }
}
