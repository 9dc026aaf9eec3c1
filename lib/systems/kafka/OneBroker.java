package systems.kafka;

import cluster.Node;
import cluster.Port;
import cluster.SharedNode;
import cluster.Wait;
import deploy.Addresses;
import deploy.Launch;
import deploy.LocalSite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.Case;
import kit.Running;
import kit.TextFile;
import kit.Trail;
import kit.cleanup.Lifeline;
import systems.products.kafka.KafkaProperties;
import systems.products.kafka.KafkaServer;

/** A broker for a system that needs a log beside it: one node of {@code servers/kafka.java}, in the same setting as those of 101–199. */
public final class OneBroker implements AutoCloseable, Running {
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(1);
    private final Addresses addresses = new Addresses(List.of(1), false, "");
    private final Node process;

    /** @param shown where its log and its settings are; @param data where its own folder is */
    private OneBroker(KafkaServer server, String name, Path shown, Path data, Trail trail) {
        Map<String, String> settings = new TreeMap<>(KafkaProperties.CHEAP_WHEN_IDLE);
        settings.put("message.max.bytes", "" + (8 << 20));
        var files = new KafkaProperties(server, addresses, 0, 0);
        Launch launch = files.launch(1, name, data.resolve("log"), settings, shown);
        process = LocalSite.detached(name, launch, shown.resolve(name + ".log"), trail);
    }

    /** Starts it and waits until it serves. */
    public static OneBroker start(Case c, String name) { return start(c, name, KafkaServer.chosenVersion(c.options())); }

    /** As above, of a release such as 3.9.1, whatever the command line names. */
    public static OneBroker start(Case c, String name, String release) {
        var server = new KafkaServer(c, release);
        var broker = new OneBroker(server, name, c.workspace().file("nodes"), c.workspace().freshDataFolder(name), c.trail());
        c.closeAtEnd(broker::close); // also when it never serves
        broker.process.start();
        broker.awaitServing();
        return broker;
    }

    /** As above, for this case and later ones of this JVM. */
    static SharedBroker shared(Case c) {
        var server = new KafkaServer(c, KafkaServer.chosenVersion(c.options()));
        Path folder = Lifeline.get().newFolder("casebook-kafka-");
        var broker = new OneBroker(server, "log", folder, folder, c.trail());
        return new SharedBroker(broker, SharedNode.start(broker.process, folder, broker::close, broker::awaitServing));
    }

    private void awaitServing() {
        Wait.until(process + " serves", Duration.ofSeconds(60), process,
            () -> Wait.Seen.when(TextFile.of(process.log()).contains("Kafka Server started"), "starting"));
    }

    /** Where clients find it: {@code host:port}. */
    public String address() { return process.address(); }

    public Node process() { return process; }

    /** Whether it takes connections of clients. */
    public boolean answers() { return Port.answers(address(), REQUEST_LIMIT); }

    @Override public List<String> whereabouts() { return process.whereabouts(); }

    /** At once: nothing it holds is needed. */
    @Override public void close() {
        process.discard();
        process.close();
        addresses.close();
    }
}
