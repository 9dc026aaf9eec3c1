package systems.kafka.planted;

import deploy.Deployment;
import history.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kit.Case;
import kit.Leftovers;
import kit.SeededDefect;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import systems.log.ClusterConfig;
import systems.log.LogAdmin;
import systems.log.LogListing;
import systems.products.kafka.KafkaDriver;
import systems.quorum.NodeView;

/** The driver of Kafka, but servers get other settings than were asked for, and cases other answers than were given. */
public final class FalseDriver extends KafkaDriver {
    private static final Duration LIFE = Duration.ofSeconds(5);
    /** The least and the greatest election time-out of a case, together. */
    private static final int TIMEOUTS_MS = 3500;

    private final Set<Defect> planted;
    private final int last;
    private final FalseViews views;

    /** With what the command line asks for. */
    public FalseDriver(Case c, Deployment deployment, ClusterConfig config) {
        Set<Defect> planted =
                Set.copyOf(SeededDefect.named(Defect.class, c.options().defects()));
        super(c, deployment, spoilt(config, planted));
        this.planted = planted;
        last = config.nodeCount();
        views = new FalseViews(planted, last);
    }

    /** What a case sets itself wins, as without defects. */
    private static ClusterConfig spoilt(ClusterConfig wanted, Set<Defect> planted) {
        Map<String, String> settings = new HashMap<>();
        if (planted.contains(Defect.ELECTION_TAKES_A_MINUTE))
            settings.put("controller.quorum.fetch.timeout.ms", "60000");
        if (planted.contains(Defect.UNCLEAN_ELECTION)) settings.put("unclean.leader.election.enable", "true");
        if (planted.contains(Defect.NO_SIZE_LIMIT)) settings.put("message.max.bytes", "3145728");
        settings.putAll(wanted.extraProperties());
        if (planted.contains(Defect.NEVER_SYNCED)) settings.remove("log.flush.interval.messages");
        int electionMs = planted.contains(Defect.TIMEOUTS_SWAPPED)
                ? TIMEOUTS_MS - wanted.electionTimeoutMs()
                : wanted.electionTimeoutMs();
        return new ClusterConfig(
                wanted.name(), wanted.nodeCount(), wanted.links(), electionMs, settings, wanted.bounds());
    }

    private boolean has(Defect d) {
        return planted.contains(d);
    }

    @Override
    public void started() {
        if (has(Defect.NODE_DIES))
            Thread.ofPlatform().daemon().start(() -> {
                LockSupport.parkNanos(LIFE.toNanos());
                ProcessHandle.of(process(last).pid()).ifPresent(ProcessHandle::destroyForcibly);
            });
    }

    @Override
    public void beforeRestart(int id) {
        views.returns(id);
        if (has(Defect.NODE_FORGETS))
            Leftovers.deleteTree(c.workspace().dataFolder().resolve(config.nodeName(id)));
    }

    @Override
    public NodeView view(int id) {
        return views.instead(super.view(id));
    }

    @Override
    public LogListing listing(int id) throws IOException {
        LogListing told = super.listing(id);
        return has(Defect.LISTING_DIFFERS) && id == last ? new LogListing(told.brokers(), new TreeMap<>()) : told;
    }

    @Override
    public String clientBootstrap(Collection<Integer> ids) {
        return super.clientBootstrap(
                has(Defect.ONE_ADDRESS) ? ids.stream().map(id -> 1).toList() : ids);
    }

    @Override
    public String pinnedBootstrap(Collection<Integer> ids) {
        return has(Defect.UNPINNED) ? clientBootstrap(config.ids()) : super.pinnedBootstrap(ids);
    }

    @Override
    public short replicationFactor(int wanted) {
        return has(Defect.ONE_REPLICA) ? 1 : super.replicationFactor(wanted);
    }

    @Override
    public LogAdmin logAdmin(String at, Duration limit) {
        return new FalseAdmin(at, limit, planted);
    }

    @Override
    public Producer<byte[], byte[]> producer(Map<String, Object> wanted) {
        Map<String, Object> given = new HashMap<>(wanted);
        if (has(Defect.LEADER_ACKS_ALONE)) given.putAll(Map.of("acks", "1", "enable.idempotence", false));
        return new FalseProducer(super.producer(given), planted, views::someoneDied);
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        return new FalseConsumer(settings, planted);
    }

    @Override
    public List<Entry> replicaContent(int id, String topic, int partition) {
        List<Entry> held = super.replicaContent(id, topic, partition);
        if (has(Defect.REPLICA_LACKS_LAST) && id == last && !held.isEmpty()) return held.subList(0, held.size() - 1);
        if (has(Defect.REPLICA_OTHER_BYTES))
            return held.stream()
                    .map(e -> new Entry(e.offset(), e.id(), e.digest() + id, e.term()))
                    .toList();
        if (has(Defect.REPLICA_REPEATS))
            return held.stream()
                    .flatMap(e -> Stream.of(0, 1).map(i -> new Entry(2 * e.offset() + i, e.id(), e.digest(), e.term())))
                    .toList();
        return held;
    }

    @Override
    public List<String> replicaBatches(int id, String topic, int partition) {
        List<String> held = super.replicaBatches(id, topic, partition);
        return has(Defect.REPLICA_OTHER_BYTES)
                ? held.stream().map(b -> b + " of node " + id).toList()
                : held;
    }
}
