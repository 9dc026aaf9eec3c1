package systems.fetchbox;

import cluster.Node;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import kit.Case;
import kit.SetupError;
import kit.Unchecked;
import org.apache.iggy.identifier.StreamId;
import systems.kafka.OneBroker;
import systems.kafka.SharedBroker;
import systems.products.iggy.IggyAddress;
import systems.products.iggy.IggyServer;
import systems.products.iggy.IggySession;

/**
 * The server of a pipeline's log (docs/systems/pipeline.md): a Kafka that cases use one after the other, the Iggy that {@code --iggy-binary} names as a
 * process of the case, or a stream of the case on the Iggy that {@code --iggy} names.
 */
final class Broker implements AutoCloseable {
    final MessageLog log;
    /** What the configuration's section {@code iggy} says. */
    final Map<String, String> settings;
    private final Optional<Part> part;
    private final Runnable keep;
    private final AutoCloseable end;
    private boolean closed;

    /** @param part its process, if it is not somebody else's; @param keep when the case is about to break it */
    private Broker(MessageLog log, Map<String, String> settings, Optional<Part> part, Runnable keep, AutoCloseable end) {
        this.log = log;
        this.settings = settings;
        this.part = part;
        this.keep = keep;
        this.end = end;
    }

    /** Ready; it ends with the case at the latest. */
    static Broker start(Case c) {
        Optional<IggyAddress> given = c.options().iggy().map(IggyAddress::parse);
        var binary = c.options().iggyBinary();
        if (given.isPresent() && binary.isPresent()) throw new SetupError("use either --iggy (a running server) or --iggy-binary (one to start), not both");
        return c.closeAtEnd(given.map(server -> stream(c, server)).or(() -> binary.map(program -> iggy(c, program)))
            .orElseGet(() -> ThisSystem.startsReference(c.options()) ? shared(c) : kafka(c)));
    }

    private static Broker iggy(Case c, Path program) {
        var server = IggyServer.start(c, program);
        return new Broker(new IggyMessages(server.address(), Topic.NAMESPACE), settings(server.address(), Topic.NAMESPACE), Optional.of(new Part(c, server.node().process(), server.node()::accepts)), () -> {}, () -> {});
    }

    /** Of this case alone: a program of somebody's own may know one namespace. */
    private static Broker kafka(Case c) {
        var kafka = OneBroker.start(c, "log");
        return new Broker(new KafkaMessages(kafka.address(), Topic.NAMESPACE), Map.of("endpoint", "tcp://" + kafka.address()), Optional.of(part(c, kafka)), () -> {}, kafka);
    }

    private static Broker shared(Case c) {
        String namespace = fresh();
        SharedBroker lent = SharedBroker.lentTo(c);
        OneBroker kafka = lent.broker();
        var settings = Map.of("endpoint", "tcp://" + kafka.address(), "stream", namespace);
        return new Broker(new KafkaMessages(kafka.address(), namespace), settings, Optional.of(part(c, kafka)), lent.node()::keep, () -> lent.giveBack(c, namespace));
    }

    private static Part part(Case c, OneBroker kafka) { return new Part(c, kafka.process(), kafka::answers); }

    private static String fresh() { return Topic.NAMESPACE + "-" + UUID.randomUUID().toString().substring(0, 8); }

    /** Pipelines of other cases may be on the same server: each has a stream of its own. */
    private static Broker stream(Case c, IggyAddress server) {
        new IggySession(server).close(); // an error now, and not in the log of a process
        String stream = fresh();
        c.note("log: stream " + stream + " of " + server + " (as given)");
        return new Broker(new IggyMessages(server, stream), settings(server, stream), Optional.empty(), () -> {}, () -> remove(server, stream));
    }

    private static void remove(IggyAddress server, String stream) {
        try (var session = new IggySession(server)) {
            if (session.ask(c -> c.streams().getStream(StreamId.of(stream))).isPresent()) session.ask(c -> c.streams().deleteStream(StreamId.of(stream)));
        }
    }

    private static Map<String, String> settings(IggyAddress server, String stream) {
        return new TreeMap<>(Map.of("endpoint", server.toString(), "client_id", server.user(), "client_secret", server.password(), "stream", stream));
    }

    /** For a case that may break it; nothing where it is somebody else's. */
    Optional<Part> part() {
        keep.run();
        return part;
    }

    /** For who only looks. */
    Optional<Node> process() { return part.map(Part::process); }

    @Override public void close() {
        if (closed) return;
        closed = true;
        Unchecked.run("the log does not end", end::close);
    }
}
