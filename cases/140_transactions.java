///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION While nodes are killed in turn, readers get each transaction whole or not at all, none that was rolled back, and none stays open.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN Transactions
//DEPS ../lib/Casebook.java
//SYSTEM log
//TAGS transactions faults
//CLAUSES 34 committed.* rolled-back.* 35 seen.* 36 settled.*
//TIMEOUT 420
//MEMORY_MIB 1250

import static org.hamcrest.Matchers.*;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kit.Case;
import kit.Inconclusive;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import systems.ReplicatedLog;
import systems.log.Capability;
import systems.log.LogCluster;
import systems.log.LogNode;

/** Each transaction writes its name to three partitions, one on each node. Source: KIP-98. */
class Transactions {
    static void main(String[] args) {
        Case.run(args, Transactions::check);
    }

    private static final String TOPIC = "orders";
    private static final List<TopicPartition> PARTITIONS =
            IntStream.range(0, 3).mapToObj(p -> new TopicPartition(TOPIC, p)).toList();
    private static final Duration AWAY = Duration.ofSeconds(6);
    private static final Duration POLL = Duration.ofMillis(200);
    /** Longer than the cluster takes to see that a node is gone. */
    private static final int LONGEST_THOUGHT_MS = 5000;

    private final Case c;
    private final LogCluster cluster;
    private final String all;
    private final Map<String, String> outcomes = new ConcurrentHashMap<>();
    private volatile boolean stopped;

    private Transactions(Case c, LogCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        all = cluster.nodes().stream().map(LogNode::address).collect(Collectors.joining(","));
    }

    static void check(Case c) throws ExecutionException, InterruptedException {
        try (var cluster = ReplicatedLog.cluster(c)
                .nodes(3)
                .orOneNode()
                .needing(Capability.TRANSACTIONS)
                .start()) {
            var run = new Transactions(c, cluster);
            try (var admin = Admin.create(Map.of("bootstrap.servers", run.all))) {
                var places = PARTITIONS.stream()
                        .collect(Collectors.toMap(
                                TopicPartition::partition,
                                p -> List.of(p.partition() % cluster.ids().size() + 1)));
                admin.createTopics(List.of(new NewTopic(TOPIC, places))).all().get();
                c.step("clients commit and roll back, while each node is killed and comes back", run::writeBesideKills);
                c.step("every transaction ends", () -> run.end(admin));
            }
            c.step("readers get what was committed, and nothing else", run::read);
        }
    }

    void writeBesideKills() throws InterruptedException {
        List<Thread> clients = new ArrayList<>();
        for (String name : List.of("ann", "bob", "eve"))
            clients.add(client(name, c.random().split()));
        for (int node : cluster.ids()) {
            cluster.pass(AWAY);
            cluster.kill(node);
            cluster.pass(AWAY);
            cluster.restart(node);
        }
        stopped = true;
        for (Thread client : clients) client.join();
        if (named("committed").isEmpty()) throw new Inconclusive("no client committed anything meanwhile");
    }

    private Thread client(String name, SplittableRandom random) {
        return Thread.ofPlatform().start(() -> work(name, random));
    }

    /** After an error a client begins anew, as Kafka's documentation has it. */
    private void work(String client, SplittableRandom random) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", all, "transactional.id", client, "transaction.timeout.ms", 20_000);
        for (int number = 1; !stopped; ) {
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                producer.initTransactions();
                while (!stopped) transact(producer, client + number++, random);
            } catch (KafkaException | ExecutionException | InterruptedException e) {
                c.trail().note(client + " begins anew after " + e);
            }
        }
    }

    private void transact(KafkaProducer<String, String> producer, String name, SplittableRandom random)
            throws ExecutionException, InterruptedException {
        producer.beginTransaction();
        for (TopicPartition p : PARTITIONS)
            producer.send(new ProducerRecord<>(TOPIC, p.partition(), null, name))
                    .get();
        Thread.sleep(random.nextInt(3) == 0 ? random.nextInt(LONGEST_THOUGHT_MS) : 0);
        boolean commits = random.nextInt(3) > 0;
        if (commits) producer.commitTransaction();
        else producer.abortTransaction();
        outcomes.put(name, commits ? "committed" : "rolled back");
    }

    private List<String> named(String outcome) {
        return outcomes.keySet().stream()
                .filter(t -> outcomes.get(t).equals(outcome))
                .toList();
    }

    /** Readers of committed records are given nothing from the first transaction on that is open. */
    void end(Admin admin) {
        Duration limit = cluster.bounds().restartInSync();
        for (TopicPartition p : PARTITIONS) c.checkWithin(limit, "settled.none-is-open", () -> open(admin, p), is(0L));
    }

    private static long open(Admin admin, TopicPartition p) {
        try {
            var committed = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
            long end = admin.listOffsets(Map.of(p, OffsetSpec.latest()))
                    .partitionResult(p)
                    .get()
                    .offset();
            return end
                    - admin.listOffsets(Map.of(p, OffsetSpec.latest()), committed)
                            .partitionResult(p)
                            .get()
                            .offset();
        } catch (ExecutionException | InterruptedException e) {
            return -1;
        }
    }

    void read() {
        Map<String, List<Integer>> seen = new ConcurrentHashMap<>();
        Map<String, Object> settings = Map.of("bootstrap.servers", all, "isolation.level", "read_committed");
        try (var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            reader.assign(PARTITIONS);
            reader.seekToBeginning(PARTITIONS);
            Map<TopicPartition, Long> ends = reader.endOffsets(PARTITIONS);
            while (PARTITIONS.stream().anyMatch(p -> reader.position(p) < ends.get(p)))
                for (var r : reader.poll(POLL))
                    seen.computeIfAbsent(r.value(), v -> new ArrayList<>()).add(r.partition());
        }
        c.check("committed.are-read", seen.keySet(), hasItems(named("committed").toArray(String[]::new)));
        c.check(
                "rolled-back.are-not",
                named("rolled back").stream().filter(seen::containsKey).toList(),
                is(empty()));
        c.check("seen.whole-and-once", seen.values(), everyItem(containsInAnyOrder(0, 1, 2)));
    }
}
