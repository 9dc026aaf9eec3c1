package systems.kafka;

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
import kit.NumberRange;
import kit.Options;
import kit.Repository;
import kit.SeededDefect;
import kit.TestedSystem;
import kit.cli.OptionsShown;
import systems.ReplicatedLog;
import systems.kafka.planted.Defect;
import systems.own.OwnServer;

/** The replicated log: Apache Kafka, Chronik, or one of your own. */
public final class ThisSystem implements TestedSystem {
    private static final String KAFKA = "kafka";
    private static final String CHRONIK = "chronik";

    @Override
    public String kind() {
        return "replicated log";
    }

    @Override
    public NumberRange numbers() {
        return new NumberRange(101, 199);
    }

    @Override
    public List<String> products() {
        return List.of(CHRONIK);
    }

    @Override
    public Optional<Class<?>> driverKind() {
        return Optional.of(LogServer.class);
    }

    @Override
    public void tryDriver(Path driver, Repository repository) {
        OwnServer.of(driver, LogServer.class, repository);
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
                "--toxiproxy-bin"));
        return HuntOptions.flagsAnd(flags);
    }

    @Override
    public List<String> targets(Repository repository) {
        return List.of(KAFKA, CHRONIK, REFERENCE);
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
    public Optional<ByHand> byHand() {
        return Optional.of(new ByHand.Of(ThisSystem::startByHand, """
            import systems.*;
            import systems.log.*;
            var cluster = c.open(LogCluster.class).getFirst();
            LogNode node(int id) { return cluster.node(id); }
            var topic = cluster.createTopic();
            var producer = cluster.producer();
            var faults = new Faults<LogNode>(c, cluster::node, LogNode::stop, LogNode::restart);
            """));
    }

    /** Three nodes, or as many as {@code --nodes} says. */
    private static String startByHand(Case c) {
        var cluster = ReplicatedLog.cluster(c)
                .nodes(c.options().nodesOr(3))
                .orOneNode()
                .start();
        return ByHand.greeting(cluster.whereabouts(), "cluster, node(1), topic, producer, faults");
    }

    @Override
    public List<SeededDefect> defects(Repository repository) {
        return Defect.all(name());
    }

    @Override
    public String skeleton() {
        var header = List.of("//TAGS replication", "//TIMEOUT 300", "//MEMORY_MIB 1250");
        var imports = List.of("systems.ReplicatedLog", "systems.log.Topic");
        return TestedSystem.newCase(header, "org.hamcrest.Matchers.*", imports, """
            try (var cluster = ReplicatedLog.cluster(c).nodes(3).start()) {
                Topic topic = cluster.createTopic();
                c.step("a record is acknowledged", () -> c.check("write.acked", cluster.producer().send(topic, c.bytes(100)).acked(), is(true)));
            }
            """);
    }

    @Override
    public Map<String, String> faults() {
        return Map.of(
                "kill", "102",
                "stop", "129",
                "partition", "115",
                "slow network", "122",
                "power loss", "138",
                "clock skew", "142",
                "upgrade", "139");
    }
}
