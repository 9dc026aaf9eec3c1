package systems.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.TopicPartition;
import workload.Op;

/** A member of a consumer group on the topic of a hunt. That topic has a record at every offset. */
final class GroupMember implements AutoCloseable {
    /** Stands for the position of a member that has received nothing since it was assigned the partition. */
    static final long NEWLY_ASSIGNED = -1;

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
    /** Below the timeout of a request. A repeated commit could be acknowledged, and still arrive again later. */
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(2);

    private static final int REQUEST_TIMEOUT_MS = 3000;

    private final Topic topic;
    private final Consumer<byte[], byte[]> client;
    private final Map<Integer, Integer> assignedIn = new HashMap<>();
    private final Map<Integer, Long> positions = new HashMap<>();
    private final Map<Integer, Optional<Integer>> leaderEpochs = new HashMap<>();
    private boolean joined;

    enum Assignor {
        RANGE,
        COOPERATIVE_STICKY
    }

    /**
     * Consecutive records that a member received.
     *
     * @param end the offset after the last one
     * @param position the end of the member's previous batch, or {@link #NEWLY_ASSIGNED}
     * @param generation the group's generation in which the member was assigned the partition
     */
    record Batch(int partition, long first, long end, long position, int generation) {}

    /** Joins first, which an outdated coordinator cannot grant. A partition without a commit has offset 0. */
    record FetchOffsets() implements Op.Read<GroupMember, Map<Integer, Long>> {
        @Override
        public Map<Integer, Long> send(GroupMember member) {
            return member.committed();
        }
    }

    private final class Listener implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            joined = true;
            partitions.forEach(
                    assigned -> assignedIn.put(assigned.partition(), metadata().generationId()));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(revoked -> positions.remove(revoked.partition()));
        }
    }

    GroupMember(LogRound log, String group, Assignor assignor) {
        this(log.topic(), connect(log, group, assignor));
    }

    GroupMember(Topic topic, Consumer<byte[], byte[]> client) {
        this.topic = topic;
        this.client = client;
        client.subscribe(List.of(topic.name()), new Listener());
    }

    private static Consumer<byte[], byte[]> connect(LogRound log, String group, Assignor assignor) {
        Map<String, Object> settings = new HashMap<>(GroupReader.settings(log.bootstrap(), group));
        Class<?> strategy = assignor == Assignor.RANGE ? RangeAssignor.class : CooperativeStickyAssignor.class;
        settings.put("partition.assignment.strategy", List.of(strategy));
        settings.put("request.timeout.ms", REQUEST_TIMEOUT_MS);
        settings.put("heartbeat.interval.ms", 300);
        settings.put("max.poll.interval.ms", 8000);
        return log.driver().consumer(settings);
    }

    synchronized List<Batch> poll() {
        List<Batch> batches = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : client.poll(POLL)) {
            int partition = record.partition();
            long position = positions.getOrDefault(partition, NEWLY_ASSIGNED);
            long end = record.offset() + 1;
            positions.put(partition, end);
            leaderEpochs.put(partition, record.leaderEpoch());
            if (!batches.isEmpty() && batches.getLast().partition == partition && position == record.offset()) {
                Batch last = batches.removeLast();
                batches.add(new Batch(partition, last.first, end, last.position, last.generation));
            } else batches.add(new Batch(partition, record.offset(), end, position, assignedIn.get(partition)));
        }
        return batches;
    }

    synchronized ConsumerGroupMetadata metadata() {
        return client.groupMetadata();
    }

    /**
     * The offsets to commit for the last poll. Without the leader epoch, the next member could fetch from a deposed
     * leader, find the offset out of range, and start again at the beginning.
     */
    synchronized Map<TopicPartition, OffsetAndMetadata> offsetsAfter(List<Batch> batches) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (Batch batch : batches)
            offsets.put(partitionOf(batch), new OffsetAndMetadata(batch.end, leaderEpochs.get(batch.partition), ""));
        return offsets;
    }

    private TopicPartition partitionOf(Batch batch) {
        return new TopicPartition(topic.name(), batch.partition);
    }

    synchronized void commit(List<Batch> batches) {
        client.commitSync(offsetsAfter(batches), COMMIT_TIMEOUT);
    }

    /** Has the next poll deliver these batches again. */
    synchronized void rewind(List<Batch> batches) {
        for (Batch batch : batches.reversed()) {
            client.seek(partitionOf(batch), batch.first);
            positions.put(batch.partition, batch.first);
        }
    }

    private synchronized Map<Integer, Long> committed() {
        while (!joined) poll();
        Map<TopicPartition, OffsetAndMetadata> stored = client.committed(Set.copyOf(topic.topicPartitions()));
        Map<Integer, Long> offsets = new TreeMap<>();
        for (TopicPartition partition : topic.topicPartitions())
            offsets.put(
                    partition.partition(),
                    stored.get(partition) == null ? 0 : stored.get(partition).offset());
        return offsets;
    }

    /** Ends without notice, so that the group has to wait for its session to expire. */
    synchronized void crash() {
        client.close(CloseOptions.timeout(Duration.ZERO)
                .withGroupMembershipOperation(GroupMembershipOperation.REMAIN_IN_GROUP));
    }

    @Override
    public synchronized void close() {
        client.close(CloseOptions.timeout(CLOSE_TIMEOUT));
    }
}
