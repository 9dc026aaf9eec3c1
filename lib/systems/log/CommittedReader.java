package systems.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import cluster.Wait.Seen;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import workload.Connector;
import workload.Event;
import workload.Op;
import workload.WorkloadRunner;

/** A read-committed consumer of some topics, with its operations. */
final class CommittedReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);

    private final LogRound log;
    private final List<Topic> topics;
    private final List<TopicPartition> partitions;
    private final Consumer<byte[], byte[]> client;

    record Delivery(String partition, long offset, String value) {
        @Override
        public String toString() {
            return value + " at " + partition + "@" + offset;
        }
    }

    /** Returns the next records. */
    record FetchCommitted() implements Op.Read<CommittedReader, List<Delivery>> {
        @Override
        public List<Delivery> send(CommittedReader reader) {
            return reader.poll();
        }
    }

    /** Returns all records below the last stable offsets. */
    record ReadCommitted() implements Op.Read<CommittedReader, List<Delivery>> {
        @Override
        public List<Delivery> send(CommittedReader reader) {
            return reader.readAll();
        }
    }

    /** Describes each partition whose last stable offset is below its end. */
    record ListOpen() implements Op.Read<CommittedReader, List<String>> {
        @Override
        public List<String> send(CommittedReader reader) throws Exception {
            return reader.listOpen();
        }
    }

    private CommittedReader(LogRound log, List<Topic> topics) {
        this.log = log;
        this.topics = topics;
        partitions = topics.stream()
                .flatMap(topic -> topic.topicPartitions().stream())
                .toList();
        Map<String, Object> committed = Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest");
        client = log.driver().consumer(LogReader.settings(log.bootstrap(), committed));
        client.assign(partitions);
    }

    static Connector<CommittedReader> of(LogRound log, List<Topic> topics) {
        return LogRound.retrying(_ -> new CommittedReader(log, topics));
    }

    /** Checks that every transaction ends, if need be by its timeout. */
    static boolean checkSettled(LogRound log, WorkloadRunner runner, Connector<CommittedReader> readers) {
        return log.checkReached("settled.none-is-open", "every transaction has ended", () -> {
            Event<ListOpen, List<String>> open =
                    runner.send(readers, log.nodes().getFirst(), new ListOpen());
            return open.ok()
                    ? Seen.when(open.result().isEmpty(), String.join("; ", open.result()))
                    : Seen.notYet(open.error());
        });
    }

    private synchronized List<Delivery> poll() {
        List<Delivery> found = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : client.poll(POLL))
            found.add(new Delivery(
                    record.topic() + "-" + record.partition(), record.offset(), new String(record.value(), UTF_8)));
        return found;
    }

    private synchronized List<Delivery> readAll() {
        Map<TopicPartition, Long> stable = client.endOffsets(partitions);
        List<Delivery> found = new ArrayList<>();
        while (partitions.stream().anyMatch(partition -> client.position(partition) < stable.get(partition)))
            found.addAll(poll());
        return found;
    }

    private synchronized List<String> listOpen() throws Exception {
        try (var admin = log.driver().logAdmin(log.bootstrap(), LogAdmin.LIMIT)) {
            Map<String, Long> ends = admin.ends(topics);
            return client.endOffsets(partitions).entrySet().stream()
                    .filter(stable ->
                            stable.getValue() < ends.get(stable.getKey().toString()))
                    .map(stable -> "a transaction is open at " + stable.getKey() + "@" + stable.getValue())
                    .toList();
        }
    }

    @Override
    public synchronized void close() {
        client.close(CloseOptions.timeout(Duration.ZERO));
    }
}
