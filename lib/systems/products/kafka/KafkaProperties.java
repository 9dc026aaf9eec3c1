package systems.products.kafka;

import deploy.Addresses;
import deploy.Addresses.Ports;
import deploy.Launch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kit.SetupError;
import kit.TextFile;
import kit.Unchecked;
import links.Question;
import org.apache.kafka.common.Uuid;

/**
 * The configuration files of a cluster (docs/contracts/log.md#how-kafka-is-run).
 *
 * @param sides for clients that are to learn of no other node
 */
public record KafkaProperties(KafkaServer server, String clusterId, Addresses addresses, Ports clients, Ports sides,
                       Ports controllers, Ports replication) {
    /** Opens the links before the side listeners. */
    static final String CLIENT = "client";
    /** What all nodes have; they notice in seconds that one is lost. */
    private static final String ALIKE = """
        process.roles=broker,controller
        inter.broker.listener.name=REPL
        controller.listener.names=CONTROLLER
        listener.security.protocol.map=CLIENT:PLAINTEXT,SIDE:PLAINTEXT,REPL:PLAINTEXT,CONTROLLER:PLAINTEXT
        auto.create.topics.enable=false
        offsets.topic.num.partitions=1
        transaction.state.log.num.partitions=1
        share.coordinator.state.topic.replication.factor=1
        share.coordinator.state.topic.num.partitions=1
        broker.session.timeout.ms=3000
        broker.heartbeat.interval.ms=500
        replica.lag.time.max.ms=3000
        replica.fetch.wait.max.ms=200
        group.initial.rebalance.delay.ms=0
        log.cleaner.dedupe.buffer.size=8388608
        metrics.jmx.exclude=.*
        """;
    /** Each idle thread wakes three times a second, and all nodes replicate each empty metadata record. */
    public static final Map<String, String> CHEAP_WHEN_IDLE =
        Map.of("num.network.threads", "1", "num.io.threads", "2", "metadata.max.idle.interval.ms", "5000");

    /** @param baseClient and @param baseController the ports of the first node; 0 for free ones */
    public KafkaProperties(KafkaServer server, Addresses all, int baseClient, int baseController) {
        if (baseClient != 0 && baseClient == baseController)
            throw new SetupError("a node cannot have one port for two of its listeners");
        this(server, Uuid.randomUuid().toString(), all, all.forClients(baseClient), all.forClients(0),
            all.forPeers("ctl", Question.KAFKA, baseController), all.forPeers("repl", Question.KAFKA, 0));
    }

    /** Called once for each node, before links are opened. @param wanted settings that win; @param shown for its files */
    public Launch launch(int id, String name, Path folder, Map<String, String> wanted, Path shown) {
        Path hosts = addresses.writeHosts(id, shown.resolve(name + ".hosts"));
        Path properties = shown.resolve(name + ".properties");
        Unchecked.run(() -> Files.writeString(properties, text(id, folder, wanted)));
        var line = server.line("-Djdk.net.hosts.file=" + hosts, clusterId, properties.toString());
        return Launch.of(line).onPorts(addresses.boundBy(id));
    }

    /** What is given twice counts as it is given last. */
    private String text(int id, Path folder, Map<String, String> wanted) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("node.id", "" + id);
        all.put("log.dirs", folder.toString());
        all.put("controller.quorum.voters", addresses.ids().stream()
            .map(d -> d + "@n" + d + ":" + controllers.number(d)).collect(Collectors.joining(",")));
        String forClients = "CLIENT://" + clients.at(id) + ",SIDE://";
        all.put("listeners", forClients + sides.at(id) + ",REPL://" + replication.at(id)
            + ",CONTROLLER://" + controllers.at(id));
        String controller = ",CONTROLLER://n" + id + ":" + controllers.number(id);
        all.put("advertised.listeners", forClients + addresses.before(sides, id, CLIENT, "side", Question.KAFKA)
            + ",REPL://n" + id + ":" + replication.number(id) + (server.advertisesControllers() ? controller : ""));
        for (String kind : List.of("default", "offsets.topic", "transaction.state.log"))
            all.put(kind + ".replication.factor", "" + Math.min(3, addresses.ids().size()));
        all.put("min.insync.replicas", "" + Math.min(2, addresses.ids().size()));
        all.put("transaction.state.log.min.isr", "" + Math.min(2, addresses.ids().size()));
        all.putAll(wanted);
        return ALIKE + all.entrySet().stream().map(e -> e.getKey() + "=" + TextFile.propertyValue(e.getValue()) + "\n")
            .collect(Collectors.joining());
    }
}
