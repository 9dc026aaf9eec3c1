package systems.log;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.SetupError;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** By the client of Kafka's library. */
public class KafkaAdmin implements LogAdmin {
    private static final Duration GRACE = Duration.ofSeconds(5);
    private final IntUnaryOperator node;
    private final Admin client;
    private final Duration limit;

    /** @param node tells which node clients know as a broker */
    public KafkaAdmin(IntUnaryOperator node, String bootstrap, Duration limit) {
        this.node = node;
        this.limit = limit;
        client = Admin.create(Map.of(
                "bootstrap.servers",
                bootstrap,
                "request.timeout.ms",
                1500,
                "default.api.timeout.ms",
                (int) limit.toMillis(),
                "reconnect.backoff.max.ms",
                200));
    }

    @Override
    public void create(NewTopic topic) throws Exception {
        try {
            get(client.createTopics(List.of(topic)).all());
        } catch (TopicExistsException e) {
            // an earlier attempt got through, though its answer did not
        }
    }

    @Override
    public void delete(String topic) throws Exception {
        try {
            get(client.deleteTopics(List.of(topic)).all());
        } catch (UnknownTopicOrPartitionException e) {
            // as above
        }
    }

    @Override
    public void addPartitions(String topic, int count) throws Exception {
        get(client.createPartitions(Map.of(topic, NewPartitions.increaseTo(count)))
                .all());
    }

    @Override
    public Map<String, Partition> describe(Collection<String> topics) throws Exception {
        Map<String, Partition> found = new TreeMap<>();
        for (TopicDescription topic :
                get(client.describeTopics(topics).allTopicNames()).values())
            for (TopicPartitionInfo p : topic.partitions())
                found.put(topic.name() + "-" + p.partition(), partition(p.leader(), p.replicas(), p.isr()));
        return found;
    }

    @Override
    public Map<String, Long> ends(Collection<Topic> topics) throws Exception {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        for (Topic t : topics) t.topicPartitions().forEach(p -> asked.put(p, OffsetSpec.latest()));
        Map<String, Long> ends = new TreeMap<>();
        get(client.listOffsets(asked).all())
                .forEach((p, told) -> ends.put(p.topic() + "-" + p.partition(), told.offset()));
        return ends;
    }

    /** @param leader null for none */
    protected Partition partition(Node leader, List<Node> replicas, List<Node> inSync) {
        return new Partition(ids(Stream.ofNullable(leader).toList()).stream().findAny(), ids(replicas), ids(inSync));
    }

    private Set<Integer> ids(Collection<Node> nodes) {
        return nodes.stream()
                .filter(n -> !n.isEmpty())
                .map(n -> node.applyAsInt(n.id()))
                .collect(Collectors.toSet());
    }

    private <T> T get(KafkaFuture<T> answer) throws Exception {
        try {
            return answer.get(limit.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } catch (TimeoutException e) {
            throw new SetupError(
                    "an admin client outlived its time-out of " + limit.toSeconds() + " s by more than "
                            + GRACE.toSeconds() + " s",
                    e);
        }
    }

    @Override
    public void close() {
        client.close(Duration.ofSeconds(1));
    }
}
