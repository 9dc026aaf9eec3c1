///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Workers copy each record once by transactions, though some come back as zombies and requests come late.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN ExactlyOnce
//DEPS ../lib/Casebook.java
//SYSTEM log
//TAGS transactions faults
//CLAUSES 37 *.copied-once *.offset-* 38 zombie.*
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Case;
import kit.Few;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import systems.ReplicatedLog;
import systems.log.Capability;
import systems.log.LateRequests;

/** A worker writes the number of each input to two partitions, and commits its offset with them. Source: KIP-98. */
class ExactlyOnce {
    static void main(String[] args) {
        Case.run(args, ExactlyOnce::check);
    }

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int LATE_OF = 8;
    private static final Duration MAX_DELAY = Duration.ofMillis(120);
    private static final long READ_NANOS = Duration.ofSeconds(30).toNanos();
    private final Case c;
    private final String broker;
    private final String name;
    private final TopicPartition input;
    private final Random random;
    private int begun;

    private ExactlyOnce(Case c, String broker, String name) {
        this.c = c;
        this.broker = broker;
        this.name = name;
        input = new TopicPartition(name + "-in", 0);
        random = new Random(c.random().nextLong());
    }

    static void check(Case c) {
        try (var cluster = ReplicatedLog.cluster(c)
                .nodes(1)
                .needing(Capability.TRANSACTIONS)
                .start()) {
            String broker = cluster.node(1).address();
            c.step(
                    "workers are replaced within transactions, and come back",
                    () -> new ExactlyOnce(c, broker, "zombies").copy(broker, 20, 4));
            var late = new ExactlyOnce(c, broker, "late");
            String line = c.closeAtEnd(new LateRequests(List.of(broker), LATE_OF, MAX_DELAY, c.seed()))
                    .bootstrap();
            c.step("requests arrive after their client has sent them again", () -> late.copy(line, 100, 0));
        }
    }

    /** Each worker begins at the committed offset. One of {@code replacedOf} transactions becomes a zombie's. */
    private void copy(String address, int inputs, int replacedOf) throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", broker));
                var group = consumer()) {
            var topics = List.of(new NewTopic(input.topic(), 1, (short) 1), new NewTopic(name, 2, (short) 1));
            admin.createTopics(topics).all().get();
            for (long next = 0; next < inputs; ) {
                try (var worker = worker(address)) {
                    worker.initTransactions();
                    for (next = committed(group); next < inputs; ) {
                        begin(worker, group, next);
                        if (replacedOf > 0 && ++begun % replacedOf == 0) {
                            c.require("zombie.is-refused", commitAfterSuccessor(worker), is("refused"));
                            break;
                        }
                        if (random.nextInt(3) == 0) worker.abortTransaction();
                        else next = commit(worker, next);
                    }
                } catch (KafkaException | ExecutionException e) {
                    c.trail().note("a worker ends after " + e);
                }
            }
            c.check(name + ".offset-is-the-last", committed(group), is((long) inputs));
            c.check(name + ".copied-once", Few.of(notCopiedOnce(group, inputs)), is(empty()));
        }
    }

    private void begin(KafkaProducer<String, String> worker, KafkaConsumer<String, String> group, long number)
            throws ExecutionException, InterruptedException {
        worker.beginTransaction();
        for (int partition : List.of(0, 1))
            worker.send(new ProducerRecord<>(name, partition, null, "" + number))
                    .get();
        worker.sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(number + 1)), group.groupMetadata());
    }

    private static long commit(KafkaProducer<String, String> worker, long number) {
        worker.commitTransaction();
        return number + 1;
    }

    private String commitAfterSuccessor(KafkaProducer<String, String> zombie) {
        try (var successor = worker(broker)) {
            successor.initTransactions();
        }
        try {
            zombie.commitTransaction();
            return "committed";
        } catch (KafkaException e) {
            // a time-out leaves open whether the commit goes through
            boolean fenced = Stream.of(ProducerFencedException.class, InvalidProducerEpochException.class)
                    .anyMatch(type -> ExceptionUtils.indexOfType(e, type) >= 0);
            return fenced ? "refused" : e.toString();
        }
    }

    private KafkaProducer<String, String> worker(String address) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                address,
                "transactional.id",
                name,
                "linger.ms",
                0,
                "retry.backoff.ms",
                5,
                "retry.backoff.max.ms",
                5,
                "reconnect.backoff.ms",
                5,
                "reconnect.backoff.max.ms",
                5);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer() {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker, "group.id", name, "isolation.level", "read_committed");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private long committed(KafkaConsumer<String, String> group) {
        return Optional.ofNullable(group.committed(Set.of(input)).get(input))
                .map(OffsetAndMetadata::offset)
                .orElse(0L);
    }

    private List<String> notCopiedOnce(KafkaConsumer<String, String> reader, int inputs) {
        var partitions = List.of(new TopicPartition(name, 0), new TopicPartition(name, 1));
        reader.assign(partitions);
        reader.seekToBeginning(partitions);
        List<List<Integer>> places =
                Stream.<List<Integer>>generate(ArrayList::new).limit(inputs).toList();
        for (long end = System.nanoTime() + READ_NANOS; places.getLast().size() < 2 && System.nanoTime() < end; )
            reader.poll(POLL)
                    .forEach(record ->
                            places.get(Integer.parseInt(record.value())).add(record.partition()));
        return IntStream.range(0, inputs)
                .filter(i -> !places.get(i).stream().sorted().toList().equals(List.of(0, 1)))
                .mapToObj(i -> "input " + i + " is in the partitions " + places.get(i))
                .toList();
    }
}
