///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A transaction that Kafka 4.3.1 commits while one of its partitions has no leader never ends there: readers of committed records get nothing more of it. 4.2.0 ends it.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN KafkaHangingCommit
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 420
//MEMORY_MIB 1250

import cluster.Wait;
import cluster.Wait.Seen;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import kit.Case;
import kit.SetupError;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import systems.ReplicatedLog;
import systems.log.LogCluster;
import systems.log.LogNode;
import systems.published.Releases;

/** Source: https://issues.apache.org/jira/browse/KAFKA-20734. */
class KafkaHangingCommit {
    static void main(String[] args) {
        Case.run(args, KafkaHangingCommit::check);
    }

    private static final Duration LIMIT = Duration.ofSeconds(15);
    /** The coordinator looks for the partition's leader, and gives up. */
    private static final Duration AWAY = Duration.ofSeconds(4);
    /** A mended coordinator ends the transaction as soon as the node is back. */
    private static final Duration TO_END = Duration.ofSeconds(8);

    private static final String SHOP = "shop";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private final LogCluster cluster;
    private final Admin admin;

    private KafkaHangingCommit(LogCluster cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    static void check(Case c) {
        new Releases("4.3.1", "4.2.0").judge(c, run -> {
            try (var cluster = ReplicatedLog.cluster(c)
                    .named(run.name())
                    .nodes(3)
                    .kafka(run.release())
                    .start()) {
                String all = cluster.nodes().stream().map(LogNode::address).collect(Collectors.joining(","));
                try (var admin = Admin.create(Map.of("bootstrap.servers", all));
                        var shop = producer(all)) {
                    return new KafkaHangingCommit(cluster, admin).neverRead(shop);
                }
            } catch (ExecutionException e) {
                throw new SetupError("Kafka " + run.release() + " does not serve: " + e.getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SetupError("interrupted", e);
            }
        });
    }

    private static KafkaProducer<String, String> producer(String all) {
        var settings = Map.<String, Object>of("bootstrap.servers", all, "transactional.id", SHOP);
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private Optional<String> neverRead(KafkaProducer<String, String> shop)
            throws ExecutionException, InterruptedException {
        int coordinator = admin.describeTransactions(List.of(SHOP))
                .description(SHOP)
                .get()
                .coordinatorId();
        int leader = cluster.waitForLeader(cluster.bounds().partitionLed(), cluster.ids());
        int only = cluster.others(coordinator).stream()
                .filter(id -> id != leader)
                .findFirst()
                .orElseThrow();
        admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, List.of(only)))))
                .all()
                .get();
        awaitLeader(true);
        shop.beginTransaction();
        shop.send(new ProducerRecord<>(ORDERS.topic(), "paid")).get();
        cluster.kill(only);
        awaitLeader(false);
        Thread commit = Thread.ofVirtual().start(shop::commitTransaction);
        cluster.pass(AWAY);
        cluster.restart(only);
        commit.join(TO_END);
        return isRead()
                ? Optional.empty()
                : Optional.of("a record that was committed is given to no reader, though its node is back");
    }

    private void awaitLeader(boolean there) {
        Wait.until("the partition has " + (there ? "a" : "no") + " leader", LIMIT, () -> {}, () -> {
            var told = admin.describeTopics(List.of(ORDERS.topic()))
                    .allTopicNames()
                    .get()
                    .get(ORDERS.topic());
            var leader = told.partitions().getFirst().leader();
            return there == (leader != null && !leader.isEmpty()) ? Seen.done(true) : Seen.notYet("it is " + leader);
        });
    }

    /** Readers of committed records are given all up to the last stable offset. */
    private boolean isRead() {
        var committed = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        try {
            return Wait.until("the transaction has ended", TO_END, () -> {}, () -> {
                var told = admin.listOffsets(Map.of(ORDERS, OffsetSpec.latest()), committed);
                return told.partitionResult(ORDERS).get().offset() > 0 ? Seen.done(true) : Seen.notYet("it is open");
            });
        } catch (SetupError late) {
            return false;
        }
    }
}
