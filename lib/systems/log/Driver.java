package systems.log;

import history.Entry;
import hunt.AdminAction;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.Patience;
import kit.Skipped;
import links.Link;
import links.Links;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import systems.quorum.NodeView;
import systems.quorum.Processes;

/** One kind of replicated log: how its nodes are prepared, started and asked (docs/contracts/log.md). Ids are 1 to n. */
public interface Driver extends Processes {
    /** Such as "Apache Kafka 4.3.1". */
    String target();

    Set<Capability> capabilities();

    /** @throws Skipped that says what the target lacks */
    default void need(Capability needed) { if (!capabilities().contains(needed)) throw new Skipped(target() + ": " + needed.otherwise()); }

    /** Called when all nodes were started for the first time. */
    default void started() {}

    /** Called before it is waited for nodes that were started: a target whose nodes may miss their start sees to that here. */
    default void settle(Collection<Integer> ids) {}

    /** Called before a node that has run is started again. */
    default void beforeRestart(int id) {}

    /** Called when all processes have ended for good: links and addresses are given back. */
    default void ended() {}

    /** Asks the node itself, on a connection of its own; a node that does not answer gives a view without leader. */
    NodeView view(int id);

    /** The election time-out that the node tells when it is asked; of a target with {@link Capability#TUNABLE_TIMEOUTS}. */
    default int electionTimeoutMs(int id) throws Exception { throw new IllegalStateException(Capability.TUNABLE_TIMEOUTS.otherwise()); }

    /** The node that clients know as this broker. */
    default int node(int brokerId) { return brokerId; }

    /** What the node lists to clients. @throws IOException when it does not serve them */
    default LogListing listing(int id) throws IOException { return LogListing.of(address(id), this::node); }

    /** Where clients find these nodes. */
    default String clientBootstrap(Collection<Integer> ids) {
        return String.join(",", ids.stream().map(this::address).toList());
    }

    /** Where clients find these nodes and learn of no others, once the links of the others are cut; of a target with {@link Capability#CLIENT_PINNING}. */
    default String pinnedBootstrap(Collection<Integer> ids) { return clientBootstrap(ids); }

    /** The links between nodes, and to pinned clients. @throws kit.NoWitness when the cluster was not asked for with links */
    Links links();

    /** Who opens the links that pinned clients use. */
    default String pinnedClient() { throw new IllegalStateException(Capability.CLIENT_PINNING.otherwise()); }

    /** Over which one node, as a follower, hears of its leader. */
    Link raftLink(int from, int to);

    /** Over which one node fetches the records of partitions that the other leads. */
    default Link replicationLink(int from, int to) { return raftLink(from, to); }

    /** How many nodes a topic's records are kept on. */
    default short replicationFactor(int wanted) { return (short) wanted; }

    /** Who creates and describes topics by way of the nodes at these addresses; the caller closes it. */
    default LogAdmin logAdmin(String bootstrap, Duration limit) { return new KafkaAdmin(this::node, bootstrap, limit); }

    /** A client that appends; the caller closes it. */
    default Producer<byte[], byte[]> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** A client that reads; the caller closes it. */
    default Consumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** What the node itself stores of a partition, in the order of its offsets; no other node is asked. A node that runs may be about to write more. */
    List<Entry> replicaContent(int id, String topic, int partition);

    /** The same, for a driver that can retry a refused request until the time is over. The default reads once. */
    default List<Entry> replicaContent(int id, String topic, int partition, Patience retries) {
        return replicaContent(id, topic, partition);
    }

    /** The batches in which the node itself stores them, each by its place, term and checksum, such as "0-2 term 1 crc 5f03a2c1". */
    List<String> replicaBatches(int id, String topic, int partition);

    /** The size of a log that a hunt can afford to read from every replica after each round. */
    default int longLogRecords() { return 100_000; }

    /** What a hunt may do as an operator, by name. */
    default Map<String, AdminAction> actions() { return Map.of(); }
}
