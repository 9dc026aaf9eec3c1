package systems.log;

import history.Appends;
import history.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import kit.Patience;
import kit.Unchecked;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** A client that reads partitions from their beginning to their end. What it saw is in the history of the cluster. */
final class LogReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration READ_ON_LIMIT = Duration.ofSeconds(2);
    private static final AtomicLong COUNT = new AtomicLong();
    private final String name = "r" + COUNT.incrementAndGet();
    private final Appends history;
    private final Consumer<byte[], byte[]> client;
    private TopicPartition followed;
    private long lastEnd;

    LogReader(Driver driver, String bootstrap, Appends history) {
        this.history = history;
        client = driver.consumer(settings(bootstrap, Map.of("client.id", name, "enable.auto.commit", false,
            "max.partition.fetch.bytes", 4 << 20, "max.poll.records", 5000)));
    }

    /** The settings that all consumers share, and these further ones. */
    static Map<String, Object> settings(String bootstrap, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrap,
            "request.timeout.ms", 1500, "default.api.timeout.ms", 5000, "fetch.max.wait.ms", 100));
        settings.putAll(more);
        return settings;
    }

    /** By partition, everything up to the end at the time of the call; what did not come within the limit is missing. */
    Map<String, List<Entry>> readAll(Collection<Topic> topics, Duration limit) {
        List<TopicPartition> partitions = topics.stream().flatMap(t -> t.topicPartitions().stream()).toList();
        Map<String, List<Entry>> found = new TreeMap<>();
        if (partitions.isEmpty()) return found;
        var patience = Patience.of(limit);
        client.assign(partitions);
        client.seekToBeginning(partitions);
        Map<TopicPartition, Long> ends = ends(partitions, patience);
        partitions.forEach(p -> found.put(p.toString(), new ArrayList<>()));
        while (!patience.isOver() && partitions.stream().anyMatch(p -> !reached(p, ends)))
            for (ConsumerRecord<byte[], byte[]> r : client.poll(POLL)) found.get(r.topic() + "-" + r.partition()).add(entry(r));
        ends.forEach((p, end) -> history.saw(new Appends.Sight(name, p.toString(), end, List.copyOf(found.get(p.toString())))));
        return found;
    }

    /** Places it at the beginning of the first partition. */
    LogReader following(Topic topic) {
        followed = new TopicPartition(topic.name(), topic.first());
        client.assign(List.of(followed));
        client.seekToBeginning(List.of(followed));
        return this;
    }

    /** Reads the new records of the followed partition. A cluster that does not answer has none. */
    void readOn() {
        try {
            endOffset();
            fetch();
        } catch (TimeoutException e) {
            // no leader, or none that answers
        }
    }

    synchronized long endOffset() {
        long end = client.endOffsets(List.of(followed), READ_ON_LIMIT).get(followed);
        if (end != lastEnd) history.saw(new Appends.Sight(name, followed.toString(), end, List.of()));
        lastEnd = end;
        return end;
    }

    /** Returns the number of new records. */
    synchronized int fetch() {
        List<Entry> fresh = client.poll(POLL).records(followed).stream().map(LogReader::entry).toList();
        if (!fresh.isEmpty()) history.saw(new Appends.Sight(name, followed.toString(), lastEnd, fresh));
        return fresh.size();
    }

    private Map<TopicPartition, Long> ends(List<TopicPartition> partitions, Patience patience) {
        return Patience.lastWhile(Map::isEmpty, patience::isOver,
            () -> Unchecked.orElse(Map.of(), TimeoutException.class, () -> client.endOffsets(partitions)));
    }

    private boolean reached(TopicPartition p, Map<TopicPartition, Long> ends) {
        return Unchecked.orElse(-1L, TimeoutException.class, () -> client.position(p, POLL))
            >= ends.getOrDefault(p, 0L);
    }

    static Entry entry(ConsumerRecord<byte[], byte[]> r) { return Payload.entry(r.offset(), r.key(), r.value(), r.headers(), r.leaderEpoch().orElse(-1)); }

    @Override public synchronized void close() { client.close(CloseOptions.timeout(Duration.ofSeconds(1))); }
}
