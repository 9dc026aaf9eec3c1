package systems.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** A producer with a transactional id. After any error it is closed, and its successor ends the open transaction. */
final class TransactionalProducer implements AutoCloseable {
    private static final int TRANSACTION_TIMEOUT_MS = 10_000;
    private static final int CALL_TIMEOUT_MS = 8000;

    private final Driver driver;
    private final String bootstrap;
    private volatile Producer<byte[], byte[]> client;
    private boolean open;

    TransactionalProducer(Driver driver, String bootstrap) {
        this.driver = driver;
        this.bootstrap = bootstrap;
    }

    /** Fences the previous producer with this id. */
    void init(String id) {
        client = driver.producer(Map.of(
                "bootstrap.servers", bootstrap,
                "transactional.id", id,
                "transaction.timeout.ms", TRANSACTION_TIMEOUT_MS,
                "max.block.ms", CALL_TIMEOUT_MS,
                "delivery.timeout.ms", CALL_TIMEOUT_MS,
                "request.timeout.ms", 1500,
                "linger.ms", 0,
                "retry.backoff.ms", 30,
                "reconnect.backoff.ms", 10));
        client.initTransactions();
    }

    /** Starts another producer with this id, and leaves this one running. */
    void startSuccessor(String id) {
        try (var successor = new TransactionalProducer(driver, bootstrap)) {
            successor.init(id);
        }
    }

    /** Writes each value to each partition, in the open transaction or a new one. Returns the offsets. */
    List<Long> produce(List<TopicPartition> partitions, List<String> values)
            throws ExecutionException, InterruptedException {
        if (!open) client.beginTransaction();
        open = true;
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (TopicPartition to : partitions)
            for (String value : values)
                sent.add(client.send(new ProducerRecord<>(to.topic(), to.partition(), null, value.getBytes(UTF_8))));
        List<Long> offsets = new ArrayList<>();
        for (Future<RecordMetadata> record : sent) offsets.add(record.get().offset());
        return offsets;
    }

    void addOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
        client.sendOffsetsToTransaction(offsets, group);
    }

    void commit() {
        client.commitTransaction();
        open = false;
    }

    void abort() {
        client.abortTransaction();
        open = false;
    }

    /** Leaves its transaction open, as a crash would. */
    @Override
    public void close() {
        if (client != null) client.close(Duration.ZERO);
    }
}
