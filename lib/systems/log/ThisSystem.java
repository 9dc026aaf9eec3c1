package systems.log;

import cluster.LossyDisks;
import driver.LogServer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kit.ByHand;
import kit.Case;
import kit.HuntOptions;
import kit.LogOptions;
import kit.Options;
import kit.Repository;
import kit.SeededDefect;
import kit.cli.OptionsShown;
import kit.program.ProjectProgram;
import systems.ReplicatedLog;
import systems.kafka.planted.Defect;
import systems.own.SystemWithDrivers;
import systems.own.Topology;

/** The replicated log: Apache Kafka, Chronik, or one of your own. */
public final class ThisSystem extends SystemWithDrivers<LogServer> {
    private static final String KAFKA = "kafka";
    private static final String CHRONIK = "chronik";

    public ThisSystem() {
        super("replicated log", 101, 199, LogServer.class);
        targets = List.of(KAFKA, CHRONIK, REFERENCE);
        products = List.of(CHRONIK);
        builder = "ReplicatedLog";
        byHand = new ByHand(ThisSystem::startByHand, """
            import systems.*;
            import systems.log.*;
            var topic = cluster.createTopic();
            var producer = cluster.producer();
            var faults = new Faults<LogNode>(c, cluster::node, LogNode::stop, LogNode::restart);
            """);
        faults = Map.of(
                "kill", "102",
                "stop", "129",
                "partition", "115",
                "slow network", "122",
                "power loss", "138",
                "clock skew", "142",
                "upgrade", "139");
    }

    @Override
    public String name() {
        return KAFKA;
    }

    @Override
    public Set<String> flags() {
        Set<String> flags = new HashSet<>(OptionsShown.flagsOf(new LogOptions()));
        flags.addAll(List.of(
                "--profile",
                "--nodes",
                "--time-scale",
                "--max-nodes",
                "--base-http-port",
                "--chronik-binary",
                "--build-if-missing",
                "--toxiproxy-bin"));
        return HuntOptions.flagsAnd(flags);
    }

    /** Kafka is what other systems have a reference server for. */
    @Override
    public String target(Options options) {
        return options.targetGiven()
                .or(() -> options.chronikBinary().map(_ -> CHRONIK))
                .filter(named -> named.equals(CHRONIK) || options.driver().isPresent())
                .orElse(KAFKA);
    }

    @Override
    public boolean hasVersions(String target) {
        return !target.equals(CHRONIK);
    }

    /** Kafka comes from Maven Central. */
    @Override
    public boolean takesBinary(Options options) {
        return !target(options).equals(KAFKA);
    }

    @Override
    public List<ProjectProgram> projectPrograms(Options options) {
        boolean isOpen = options.targetGiven().orElse(CHRONIK).equals(CHRONIK)
                && options.chronikBinary().isEmpty()
                && !options.isGiven("--kafka-version");
        return isOpen ? List.of(new ProjectProgram("chronik-server", "--chronik-binary")) : List.of();
    }

    @Override
    public Optional<Path> programUnderTest(Options options) {
        return options.chronikBinary()
                .filter(_ -> target(options).equals(CHRONIK))
                .or(() -> options.binary(this));
    }

    /** Three nodes, or as many as {@code --nodes} says. */
    private static ByHand.Built<?> startByHand(Case c, boolean withFaults) {
        boolean isOneNode = Topology.of(c, LogServer.class).isOneNode();
        int nodes = isOneNode ? 1 : c.options().nodesOr(3);
        return new ByHand.Built<>(ReplicatedLog.cluster(c), "ReplicatedLog.cluster(c)")
                .then("nodes(" + nodes + ")", wanted -> wanted.nodes(nodes))
                .with(withFaults && nodes > 1, "links()", ReplicatedLog::links)
                .with(withFaults && LossyDisks.unavailable(c).isEmpty(), "onLossyDisks()", ReplicatedLog::onLossyDisks)
                .then("start()", ReplicatedLog::start);
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return Defect.all(name());
    }

    @Override
    public String skeleton() {
        var header = List.of("//TAGS replication", "//TIMEOUT 300", "//MEMORY_MIB 1250");
        var imports = List.of("systems.ReplicatedLog", "systems.log.Topic");
        return newCase(header, "org.hamcrest.Matchers.*", imports, """
            try (var cluster = ReplicatedLog.cluster(c).nodes(3).links().start()) { // links() allows partitions
                Topic topic = cluster.createTopic();
                c.step("a record is acknowledged", () -> c.check("write.acked", cluster.producer().send(topic, c.bytes(100)).acked(), is(true)));
            }
            """);
    }
}
