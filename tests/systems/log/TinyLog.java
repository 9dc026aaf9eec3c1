package systems.log;

import cluster.Node;
import cluster.Port;
import history.Entry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.NoWitness;
import links.Link;
import links.Links;
import links.Question;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import systems.quorum.NodeView;

/** A log that agrees upon a leader, and has no records: its processes sleep, and it answers for them. */
final class TinyLog implements Driver {
    private static final int BACKLOG = 50;
    private final List<Node> nodes;
    /** Null without. */
    private final Links links;

    private final List<AutoCloseable> open = new ArrayList<>();
    private int leader = 1;
    private int term = 1;

    /** With links, each of them carries a connection. */
    TinyLog(Case c, ClusterConfig config) {
        nodes = config.ids().stream()
                .map(id -> new Node(
                        config.nodeName(id),
                        List.of(Port.free()),
                        List.of("sleep", "100"),
                        Map.of(),
                        c.workspace().file("nodes").resolve(config.nodeName(id) + ".log"),
                        c.trail()))
                .toList();
        links = config.links() ? carrying(c, config) : null;
    }

    private Links carrying(Case c, ClusterConfig config) {
        try {
            var far = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
            open.add(far);
            List<Link> wanted = new ArrayList<>();
            for (int from : config.ids())
                for (int to : config.ids())
                    if (from != to) {
                        Port near = Port.free();
                        open.add(near); // its claim keeps other links and tests from drawing the same number
                        near.release();
                        wanted.add(Link.of(
                                "" + from,
                                "" + to,
                                "ctl",
                                near.address(),
                                "127.0.0.1:" + far.getLocalPort(),
                                Question.HTTP));
                    }
            Links opened = Links.open(c, wanted);
            for (Link link : wanted)
                open.add(new Socket(
                        InetAddress.getLoopbackAddress(),
                        Integer.parseInt(link.listen().split(":")[1])));
            return opened;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String target() {
        return "a tiny log";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of();
    }

    @Override
    public Node process(int id) {
        return nodes.get(id - 1);
    }

    @Override
    public void ended() {
        if (links != null) links.close();
        for (AutoCloseable o : open) {
            try {
                o.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Override
    public synchronized NodeView view(int id) {
        if (!process(id).isAlive()) return NodeView.noAnswer(id, OptionalInt.empty());
        if (!process(leader).isAlive()) {
            leader = id;
            term++;
        }
        return new NodeView(id, true, OptionalInt.of(leader), OptionalInt.of(term), Instant.now());
    }

    @Override
    public int electionTimeoutMs(int id) {
        return 1;
    }

    @Override
    public LogListing listing(int id) {
        return new LogListing(
                Stream.iterate(1, i -> i + 1).limit(nodes.size()).collect(Collectors.toSet()), new TreeMap<>());
    }

    @Override
    public String clientBootstrap(Collection<Integer> ids) {
        return ids.stream().map(id -> process(id).address()).collect(Collectors.joining(","));
    }

    @Override
    public String pinnedBootstrap(Collection<Integer> ids) {
        return clientBootstrap(ids);
    }

    @Override
    public Links links() {
        if (links == null) throw new NoWitness("no links");
        return links;
    }

    @Override
    public String pinnedClient() {
        return "client";
    }

    @Override
    public Link raftLink(int from, int to) {
        return links().named("l" + from + "_" + to + "_ctl");
    }

    @Override
    public Link replicationLink(int from, int to) {
        return raftLink(from, to);
    }

    @Override
    public LogAdmin logAdmin(String bootstrap, Duration limit) {
        return idle(LogAdmin.class);
    }

    @SuppressWarnings("unchecked")
    @Override
    public Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        return idle(Producer.class);
    }

    @SuppressWarnings("unchecked")
    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        return idle(Consumer.class);
    }

    /** A client that is only closed. */
    private static <T> T idle(Class<T> client) {
        return client.cast(
                Proxy.newProxyInstance(client.getClassLoader(), new Class<?>[] {client}, (proxy, method, arguments) -> {
                    if (method.getName().equals("close")) return null;
                    throw new UnsupportedOperationException(method.getName());
                }));
    }

    @Override
    public List<Entry> replicaContent(int id, String topic, int partition) {
        return List.of();
    }

    @Override
    public List<String> replicaBatches(int id, String topic, int partition) {
        return List.of();
    }
}
