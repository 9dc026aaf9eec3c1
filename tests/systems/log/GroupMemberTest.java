package systems.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class GroupMemberTest {
    private static final Topic TOPIC = new Topic("t", 2, List.of(0, 1), Set.of(1));
    private static final TopicPartition FIRST = new TopicPartition("t", 0);
    private static final TopicPartition SECOND = new TopicPartition("t", 1);

    private static ConsumerRecord<byte[], byte[]> record(int partition, long offset, Optional<Integer> epoch) {
        return new ConsumerRecord<>(
                "t", partition, offset, 0, TimestampType.CREATE_TIME, 0, 0, null, null, new RecordHeaders(), epoch);
    }

    @Test
    void anOffsetHasTheLeaderEpochOfItsLastRecord() {
        var client = new MockConsumer<byte[], byte[]>("earliest");
        try (var member = new GroupMember(TOPIC, client)) {
            client.updateBeginningOffsets(Map.of(FIRST, 0L, SECOND, 0L));
            client.rebalance(List.of(FIRST, SECOND));
            client.addRecord(record(0, 0, Optional.of(3)));
            client.addRecord(record(0, 1, Optional.of(4)));
            client.addRecord(record(1, 0, Optional.empty()));

            Map<TopicPartition, OffsetAndMetadata> offsets = member.offsetsAfter(member.poll());

            assertThat(offsets.get(FIRST), is(new OffsetAndMetadata(2, Optional.of(4), "")));
            assertThat(offsets.get(SECOND), is(new OffsetAndMetadata(1)));
        }
    }
}
