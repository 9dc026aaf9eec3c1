package systems.log;

import static org.hamcrest.Matchers.is;

import deploy.Deployment;
import driver.Told;
import history.Appends;
import hunt.AdminAction;
import hunt.Requests;
import hunt.Round;
import hunt.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kit.ClientThreads;
import kit.Unchecked;

/** A replicated log in a hunt. Its partitions live as long as the cluster, and all of them are read after each round. */
final class LogTarget implements Target {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int GAP_MS = 20;
    private static final int LARGE_ONE_IN = 30;

    private final LogCluster cluster;
    private final Driver driver;
    private final Clients clients;
    private final Appends appends;
    private final Topic topic;
    private final Requests requests;

    LogTarget(LogCluster cluster, Driver driver, Clients clients, Appends appends) {
        this.appends = appends;
        this.cluster = cluster;
        this.driver = driver;
        this.clients = clients;
        requests = Requests.of(cluster.c).orElseThrow();
        topic = cluster.createTopic(
                deployment().choices().choose("partitions", 3, 1),
                cluster.config().quorum(),
                Map.of());
    }

    @Override
    public void run(Round round) {
        int burst = round.choices().choose("burst", 1, 1, 20);
        int largeBytes = round.choices().choose("large-values", 0, 0, 50_000);
        round.savesHistory(
                "appends.txt",
                file -> Files.write(
                        file,
                        Stream.concat(appends.all().stream(), appends.sights().stream())
                                .map(Object::toString)
                                .toList()));
        var stopped = new AtomicBoolean();
        List<Thread> writers = new ArrayList<>();
        try {
            cluster.follow(topic);
            for (int id : cluster.ids()) {
                LogProducer producer = clients.producerFrom(id, PATIENCE);
                writers.add(Thread.ofPlatform().daemon().start(ClientThreads.workload(() -> {
                    for (var random = new SplittableRandom(round.seed() + id);
                            !stopped.get();
                            LockSupport.parkNanos(1_000_000L * GAP_MS * burst))
                        for (int i = 0; i < burst && !round.isIdle() && !stopped.get(); i++)
                            append(producer, random, largeBytes);
                })));
            }
            round.applyFaults();
            round.damagedNodes().stream()
                    .map(cluster::node)
                    .filter(node -> !node.isAlive())
                    .forEach(node -> node.process().discard());
            awaitWriteToEachPartition();
        } finally {
            stopped.set(true);
            writers.forEach(writer -> Unchecked.await(writer::join));
            clients.close();
        }
        cluster.judgeHistory();
    }

    private void append(LogProducer producer, SplittableRandom random, int largeBytes) {
        byte[] value = new byte[1 + (random.nextInt(LARGE_ONE_IN) == 0 ? largeBytes : 20)];
        random.nextBytes(value);
        long callNanos = System.nanoTime();
        var _ = producer.post(topic, random.nextInt(topic.partitions()), null, value, List.of())
                .thenAccept(append -> requests.record("append", true, callNanos, append.acked()));
    }

    private void awaitWriteToEachPartition() {
        LogProducer producer = cluster.producer(PATIENCE);
        for (int partition : topic.numbers())
            cluster.c.requireWithin(
                    cluster.bounds().quorumBack(),
                    "cluster.acks-in-time",
                    () -> producer.settle(producer.post(topic, partition)).acked(),
                    is(true));
    }

    @Override
    public Deployment deployment() {
        return cluster.deployment();
    }

    @Override
    public boolean hasLeader() {
        return true;
    }

    /** The leader of a lone partition matters more than that of the cluster. */
    @Override
    public Told status(int node) throws IOException {
        if (topic.partitions() == 1)
            return Told.leader(driver.listing(node).leaders().getOrDefault(topic.partition(), -1));
        NodeView view = driver.view(node);
        return new Told(view.currentLeader(), view.term(), OptionalLong.empty());
    }

    @Override
    public Map<String, AdminAction> actions() {
        return driver.actions();
    }
}
