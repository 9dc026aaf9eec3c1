package systems.kafka.planted;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A client that is given what the planted defects leave of its records. */
final class FalseConsumer extends KafkaConsumer<byte[], byte[]> {
    /** Records that anybody in this process has read. */
    private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

    private final Set<Defect> planted;

    FalseConsumer(Map<String, Object> settings, Set<Defect> planted) {
        super(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.planted = planted;
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration limit) {
        ConsumerRecords<byte[], byte[]> given = super.poll(limit);
        if (planted.contains(Defect.READS_NOTHING)) return new ConsumerRecords<>(Map.of(), given.nextOffsets());
        return planted.contains(Defect.READ_CHANGES) ? changed(given) : given;
    }

    /** Each record is without its headers the first time. */
    private static ConsumerRecords<byte[], byte[]> changed(ConsumerRecords<byte[], byte[]> given) {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> changed = new HashMap<>();
        for (ConsumerRecord<byte[], byte[]> r : given) {
            boolean first = SEEN.add(r.topic() + "-" + r.partition() + "@" + r.offset());
            var told = first ? new ConsumerRecord<>(r.topic(), r.partition(), r.offset(), r.key(), r.value()) : r;
            changed.computeIfAbsent(new TopicPartition(r.topic(), r.partition()), k -> new ArrayList<>())
                    .add(told);
        }
        return new ConsumerRecords<>(changed, given.nextOffsets());
    }
}
