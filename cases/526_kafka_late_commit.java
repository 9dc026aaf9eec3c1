///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A commit that comes late to Kafka 3.9.1 ends the next transaction of its producer: readers are given what was rolled back. 4.0.0 refuses it.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN KafkaLateCommit
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 300
//MEMORY_MIB 700

import cluster.Wait;
import cluster.Wait.Seen;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import kit.Case;
import kit.SetupError;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import systems.kafka.OneBroker;
import systems.log.Wire;
import systems.published.Releases;

/**
 * A client that has no answer to its commit sends it again. Of two that were sent, one may be on its way for long.
 * Sources: https://issues.apache.org/jira/browse/KAFKA-17754 and https://jepsen.io/analyses/bufstream-0.1.0. Mended by KIP-890 in 4.0.
 */
class KafkaLateCommit {
    static void main(String[] args) {
        Case.run(args, KafkaLateCommit::check);
    }

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String CLIENT = "shop";
    private final String broker;

    private KafkaLateCommit(String broker) {
        this.broker = broker;
    }

    static void check(Case c) {
        new Releases("3.9.1", "4.0.0").judge(c, run -> {
            try (var broker = OneBroker.start(c, run.name(), run.release())) {
                return new KafkaLateCommit(broker.address()).readThoughRolledBack(c);
            } catch (IOException | ExecutionException e) {
                throw new SetupError("Kafka " + run.release() + " does not serve: " + e.getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SetupError("interrupted", e);
            }
        });
    }

    private Optional<String> readThoughRolledBack(Case c) throws IOException, ExecutionException, InterruptedException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", broker));
                var producer = producer()) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1)))
                    .all()
                    .get();
            send(producer, "committed");
            EndTxnRequest late = commit(admin);
            producer.commitTransaction();
            send(producer, "rolled back");
            c.note("the late commit is answered: "
                    + Wire.ask(broker, late, LIMIT).errorCounts().keySet());
            rollBack(producer);
        }
        try (var next = producer()) {
            send(next, "last");
            next.commitTransaction();
        }
        List<String> read = read();
        return read.contains("rolled back")
                ? Optional.of("readers of committed records are given " + read)
                : Optional.empty();
    }

    private KafkaProducer<String, String> producer() {
        var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker, "transactional.id", CLIENT),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    /** Begins a transaction and returns when the broker has the record. */
    private static void send(KafkaProducer<String, String> producer, String text)
            throws ExecutionException, InterruptedException {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(ORDERS.topic(), text)).get();
    }

    private static void rollBack(KafkaProducer<String, String> producer) {
        try {
            producer.abortTransaction();
        } catch (KafkaException e) {
            // the broker takes it for committed
        }
    }

    /** The commit of the transaction that is under way, as its client sends it. */
    private EndTxnRequest commit(Admin admin) throws IOException, ExecutionException, InterruptedException {
        var open =
                admin.describeTransactions(List.of(CLIENT)).description(CLIENT).get();
        var spoken = (ApiVersionsResponse) Wire.ask(broker, new ApiVersionsRequest.Builder().build(), LIMIT);
        short version = (short) Math.min(
                ApiKeys.END_TXN.latestVersion(),
                spoken.apiVersion(ApiKeys.END_TXN.id).maxVersion());
        var commit = new EndTxnRequestData()
                .setTransactionalId(CLIENT)
                .setProducerId(open.producerId())
                .setProducerEpoch((short) open.producerEpoch())
                .setCommitted(true);
        return new EndTxnRequest.Builder(commit, version > 4).build(version);
    }

    /** What readers of committed records are given, up to the last one. */
    private List<String> read() {
        List<String> read = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker, "isolation.level", "read_committed"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            return Wait.until("readers are given the last record", LIMIT, () -> {}, () -> {
                consumer.poll(POLL).forEach(record -> read.add(record.value()));
                return read.contains("last") ? Seen.done(read) : Seen.notYet("they were given " + read);
            });
        }
    }
}
