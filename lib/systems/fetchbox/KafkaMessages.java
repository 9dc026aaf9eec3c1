package systems.fetchbox;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kit.Patience;
import kit.Processors;
import kit.SetupError;
import org.apache.commons.lang3.function.FailableFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The log of a pipeline in Apache Kafka. @param address {@code host:port} of the broker; @param namespace with which
 * the names of topics begin
 */
record KafkaMessages(String address, String namespace) implements MessageLog {
    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final Duration CALL = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(100);

    /** Groups are of the whole broker. */
    private String id(String group) { return namespace.equals(Topic.NAMESPACE) ? group : namespace + "." + group; }

    /** For a client of any kind that serves one call, so that its time-outs fit the machine as it is now. */
    private Map<String, Object> settings() {
        int ms = (int) Processors.stretched(CALL).toMillis();
        return Map.of("bootstrap.servers", address, "default.api.timeout.ms", ms, "delivery.timeout.ms", ms,
            "request.timeout.ms", ms / 2, "auto.offset.reset", "earliest", "enable.metrics.push", false);
    }

    @Override public void append(Topic topic, String key, byte[] value) {
        try (var producer = new KafkaProducer<>(settings(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(topic.in(namespace), key.getBytes(), value)).get();
        } catch (Exception e) {
            throw new SetupError("the log takes no message: " + e, e);
        }
    }

    @Override public List<Message> read(Topic topic) {
        List<TopicPartition> all = partitions(topic);
        List<Message> found = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            var patience = Patience.of(LIMIT);
            while (all.stream().anyMatch(p -> consumer.position(p) < ends.get(p))) {
                if (patience.isOver()) throw new SetupError(topic.in(namespace) + " cannot be read within " + LIMIT.toSeconds() + " s");
                for (ConsumerRecord<byte[], byte[]> r : consumer.poll(POLL)) found.add(new Message(r.partition(), r.offset(), r.value()));
            }
        }
        return found.stream().sorted(Comparator.comparingInt(Message::partition).thenComparingLong(Message::offset)).toList();
    }

    private <T> T ask(String about, FailableFunction<Admin, T, Exception> question) {
        try (var admin = Admin.create(settings())) {
            return question.apply(admin);
        } catch (Exception e) {
            throw new SetupError("the log does not tell of " + about + ": " + e, e);
        }
    }

    @Override public long lag(Topic topic, String group) {
        var all = partitions(topic).stream().collect(Collectors.toMap(p -> p, p -> OffsetSpec.latest()));
        return ask("group " + group, admin -> {
            var committed = admin.listConsumerGroupOffsets(id(group)).partitionsToOffsetAndMetadata().get();
            return admin.listOffsets(all).all().get().entrySet().stream().mapToLong(end -> end.getValue().offset()
                - (committed.get(end.getKey()) == null ? 0 : committed.get(end.getKey()).offset())).sum();
        });
    }

    @Override public int members(Topic topic, String group) {
        var found = ask("group " + group, admin -> admin.describeConsumerGroups(List.of(id(group))).all().get());
        return (int) found.get(id(group)).members().stream().filter(m -> m.assignment().topicPartitions().stream()
            .anyMatch(p -> p.topic().equals(topic.in(namespace)))).count();
    }

    @Override public int partitionCount(Topic topic) { return partitions(topic).size(); }

    private List<TopicPartition> partitions(Topic topic) {
        String name = topic.in(namespace);
        return ask(name, admin -> {
            if (!admin.listTopics().names().get().contains(name)) return List.of();
            return admin.describeTopics(List.of(name)).allTopicNames().get().get(name).partitions().stream()
                .map(p -> new TopicPartition(name, p.partition())).toList();
        });
    }

    @Override public long retentionDays(Topic topic) { return Duration.ofMillis(config(topic, "retention.ms")).toDays(); }

    /** The broker counts for each partition. */
    @Override public long retentionBytes(Topic topic) {
        long each = config(topic, "retention.bytes");
        return each < 0 ? -1 : each * partitionCount(topic);
    }

    private long config(Topic topic, String name) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.in(namespace));
        var told = ask(topic.in(namespace), admin -> admin.describeConfigs(List.of(resource)).all().get());
        return Long.parseLong(told.get(resource).get(name).value());
    }
}
