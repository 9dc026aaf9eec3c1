package systems.sql;

import hunt.Requests;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import kit.Together;
import kit.Unchecked;
import kit.verdict.RequestOutcome;
import systems.database.ListTransactions;
import systems.database.Session;

/** Clients that stay with one node each, and send transactions whenever it takes writes, a deposed primary included. */
final class SqlClients implements AutoCloseable {
    private static final int PER_NODE = 3;
    private static final int MAX_GAP_MS = 30;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(400);
    /** As in a pool. PostgreSQL's shutdown by SIGTERM waits for the end of all connections. */
    private static final Duration CONNECTION_LIFE = Duration.ofSeconds(2);

    private final SqlCluster cluster;
    private final ListTransactions lists;
    private final BooleanSupplier idle;
    private final Optional<Requests> requests;
    private final Map<Integer, AtomicInteger> commits = new HashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> clients = new ArrayList<>();
    private volatile boolean stopped;

    SqlClients(SqlCluster cluster, ListTransactions lists, SplittableRandom random, BooleanSupplier idle) {
        this.cluster = cluster;
        this.lists = lists;
        this.idle = idle;
        requests = Requests.of(cluster.c);
        cluster.ids().forEach(node -> commits.put(node, new AtomicInteger()));
        for (int node : cluster.ids())
            for (int i = 1; i <= PER_NODE; i++) {
                int client = client(node, i);
                SplittableRandom own = random.split();
                clients.add(threads.submit(() -> Unchecked.await(() -> work(client, own))));
            }
    }

    /** Client 21 is the first one of node 2. */
    static int client(int node, int index) {
        return 10 * node + index;
    }

    static int nodeOf(int client) {
        return client / 10;
    }

    private void work(int client, SplittableRandom random) throws InterruptedException {
        while (!stopped) {
            try (Connection connection = cluster.open(nodeOf(client))) {
                long end = System.nanoTime() + CONNECTION_LIFE.toNanos();
                BooleanSupplier lives = () -> !stopped && System.nanoTime() < end;
                while (lives.getAsBoolean() && !cluster.server.takesWrites(connection)) Thread.sleep(POLL);
                Session session = cluster.session(connection, client);
                while (lives.getAsBoolean() && session.isOpen()) {
                    if (!idle.getAsBoolean()) transact(session, nodeOf(client), random);
                    Thread.sleep(random.nextInt(MAX_GAP_MS));
                }
            } catch (SQLException e) {
                cluster.c.trail().failedRequests().add(RequestOutcome.of(e), "" + e.getMessage());
                Thread.sleep(AFTER_REFUSAL);
            }
        }
    }

    private void transact(Session session, int node, SplittableRandom random) {
        long callNanos = System.nanoTime();
        ListTransactions.Turn turn = lists.transact(session, random);
        if (turn.outcome().isCommitted() && turn.writes()) commits.get(node).incrementAndGet();
        requests.ifPresent(all -> turn.recordIn(all, callNanos));
    }

    /** The number of writes that these nodes have acknowledged. */
    int commitsAt(List<Integer> nodes) {
        return nodes.stream().mapToInt(node -> commits.get(node).get()).sum();
    }

    /** Whether a client has ended by an exception, which {@link #stop} throws. */
    boolean isBroken() {
        return clients.stream().anyMatch(Future::isDone);
    }

    void stop() {
        stopped = true;
        clients.forEach(Together::result);
    }

    @Override
    public void close() {
        stopped = true;
        threads.shutdownNow();
    }
}
