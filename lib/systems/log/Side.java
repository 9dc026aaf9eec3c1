package systems.log;

import fault.Cut;
import fault.CutMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kit.Case;
import kit.SetupError;
import kit.verdict.RequestOutcome;
import org.apache.commons.lang3.function.FailableConsumer;
import org.apache.kafka.clients.admin.NewTopic;
import systems.log.LogProducer.Kind;
import systems.quorum.LinkFaults;

/**
 * Some nodes as a client sees them that is shut in with them. A client that is not would learn of the others from any node, and walk over
 * (docs/contracts/log.md#how-kafka-is-run). Closed, its clients are, too, and others may be pinned elsewhere.
 */
public final class Side implements AutoCloseable {
    /** After which clients give up. */
    public static final Duration PATIENCE = Duration.ofSeconds(6);
    private final Case c;
    private final Driver driver;
    private final Topics topics;
    private final Clients clients;
    private final Set<Integer> nodes;
    private final Runnable unpin;
    private final List<LogProducer> producers = new ArrayList<>();

    /** Where these are all nodes, there is nobody to hide. */
    Side(Case c, Driver driver, LogCluster cluster, Topics topics, Clients clients, Set<Integer> nodes) {
        this.c = c;
        this.driver = driver;
        this.topics = topics;
        this.clients = clients;
        this.nodes = new TreeSet<>(nodes);
        Set<Integer> rest = cluster.others(nodes.toArray(Integer[]::new));
        boolean pinned = driver.capabilities().contains(Capability.CLIENT_PINNING);
        if (!pinned) c.note("clients of one side are not held to it: they begin there, and may be told of others");
        unpin = rest.isEmpty() || !pinned ? () -> {} : hide(cluster.network(), rest);
    }

    private Runnable hide(LinkFaults network, Set<Integer> rest) {
        var cut = network.links().oneWay(Set.of(driver.pinnedClient()), rest.stream().map(String::valueOf).collect(Collectors.toSet()));
        return network.begin(new Cut(network.links(), cut, CutMode.REFUSE))::undo;
    }

    /** As other clients, but gives a record up after six seconds. */
    public LogProducer producer() { return producer(Kind.IDEMPOTENT); }

    /** Begins to send so many numbered records a second. */
    public Load load(Topic topic, int perSecond) { return new Load(producer(), topic, perSecond); }

    /** Appends by acks=all in one attempt, without idempotence, which a side without a quorum cannot even begin. */
    public LogProducer plainProducer() { return producer(Kind.PLAIN); }

    /** Appends by acks=1, which promises nothing: in the history, what came of its records is unknown. */
    public LogProducer producerByLeaderAlone() { return producer(Kind.BY_LEADER_ALONE); }

    private LogProducer producer(Kind kind) {
        LogProducer producer = clients.pinnedProducer(nodes, PATIENCE, kind);
        producers.add(producer);
        return producer;
    }

    /** A fresh topic with a replica on every node of the cluster, of which those of this side are in sync. A failed check when it takes too long. */
    public Topic createTopic() {
        try (var admin = admin()) {
            return topics.createAmong(nodes, admin);
        }
    }

    /** Whether the side says in time that the topic was created. */
    public boolean creates(String topic) {
        return done("the creation of " + topic, admin -> admin.create(new NewTopic(topic, 1, (short) 1)));
    }

    /** Whether the side says in time that the topic was deleted. */
    public boolean deletes(Topic topic) {
        driver.need(Capability.TOPIC_CHANGES);
        return done("the deletion of " + topic, admin -> admin.delete(topic.name()));
    }

    /** Whether the side says in time that the topic has so many partitions more. */
    public boolean addsPartitions(Topic topic, int more) {
        driver.need(Capability.TOPIC_CHANGES);
        return done("more partitions of " + topic, admin -> admin.addPartitions(topic.name(), topic.partitions() + more));
    }

    private boolean done(String what, FailableConsumer<LogAdmin, Exception> change) {
        try (var admin = admin()) {
            change.accept(admin);
            return true;
        } catch (SetupError e) {
            throw e; // it outlived its time-out
        } catch (Exception e) {
            c.trail().failed(RequestOutcome.of(e), what + " on " + nodes + " -> " + e);
            return false;
        }
    }

    private LogAdmin admin() { return driver.logAdmin(driver.pinnedBootstrap(nodes), PATIENCE); }

    @Override public void close() {
        producers.forEach(LogProducer::close);
        unpin.run();
    }
}
