package systems.queue;

import static kit.FailureKind.liveness;
import static systems.own.Call.noneAgainst;

import cluster.Node;
import driver.QueueServer;
import driver.QueueServer.Feature;
import driver.QueueServer.Settings;
import hunt.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Patience;
import kit.Together;
import systems.own.DrivenCluster;

/** A running message queue, its clients, and the judge of what they saw (docs/queues.md). */
public final class Queues extends DrivenCluster<QueueServer, QueueClient> {
    /** The queue that {@link #work} fills and empties. */
    public static final String JOBS = "jobs";
    /** The queue that {@link #work} only fills, so that old messages meet every fault. */
    public static final String BACKLOG = "backlog";

    private final QueueHistory history = new QueueHistory();

    private Queues(Case c, List<Enum<?>> needs) {
        super(c, new ThisSystem(), needs);
    }

    /** Starts the cluster, or skips the case where the server lacks a feature or a {@link Need}. */
    public static Queues start(Case c, Enum<?>... needs) {
        var queues = new Queues(c, List.of(needs));
        queues.start(client -> client.declare("trial", Settings.NONE).poll("trial"));
        return queues;
    }

    /** Starts the next cluster of a hunt. */
    public static Target huntTarget(Case c, Target.Setup setup) {
        Queues queues = start(c, needsOf(setup));
        return queues.inRounds(
                round -> queues.workWith(round.choices().choose("large-values", 0, 0, 20_000)), queues::judge);
    }

    @Override
    protected QueueClient open(int node) {
        return new QueueClient(this, node, server, history);
    }

    @Override
    protected boolean syncsBeforeAcknowledging() {
        return has(QueueServer.Feature.SYNCS);
    }

    /** The time in which a message that is due must reach a consumer. */
    public Duration deliveryBound() {
        return seconds(30);
    }

    /** Creates a queue or changes its settings, and returns its name. */
    public String declare(String queue, Settings settings) {
        patiently(client -> client.declare(queue, settings));
        return queue;
    }

    public String declare(String queue) {
        return declare(queue, Settings.NONE);
    }

    /** Starts producers and consumers at all nodes. The consumers give each tenth message back. */
    public void work() {
        workWith(0);
    }

    /** Every seventh message has so many bytes, if that is not 0. */
    private void workWith(int largeBytes) {
        List.of(JOBS, BACKLOG).forEach(this::declare);
        var turns = new AtomicInteger();
        var received = new AtomicInteger();
        work("producers", 3, client -> {
            int turn = turns.incrementAndGet();
            client.sendNumbered(turn % 4 == 0 ? BACKLOG : JOBS, turn % 7 == 0 ? largeBytes : 0);
            return true;
        });
        work("consumers", 3, client -> {
            if (client.poll(JOBS).isEmpty()) return false;
            if (received.incrementAndGet() % 10 == 0) client.giveBack();
            else client.ack();
            return true;
        });
        carriesOn();
    }

    /** Stops the work, drains its queues, and judges the life of each message. */
    public void judge() {
        c.step("the queues are drained, and the history is judged", () -> {
            stopWork();
            List<String> queues = List.of(JOBS, BACKLOG);
            boolean proven = Together.atOnce(queues.size(), i -> patiently(client -> drain(client, queues.get(i))))
                    .contains(Drained.MARKER_OVERTOOK);
            c.trail().forget();
            var delivered = noneAgainst("each confirmed message reaches a consumer");
            c.check("history.none-lost", lostMessages(), proven ? delivered : liveness(delivered));
            c.requireEvidence("the history of the queues", history.evidence());
            c.check("history.none-invented", history.invented(), noneAgainst("only messages that were sent"));
            // a fault may take an acknowledgement, and only a mark tells that repeat from a wrong one
            if (has(Feature.MARKS_REDELIVERY) || c.faults().isEmpty())
                c.check("history.none-repeated", history.repeated(), noneAgainst("no unmarked delivery after an ack"));
            c.check("history.in-order", history.overtaken(BACKLOG), noneAgainst("the order of each producer"));
        });
    }

    private List<String> lostMessages() {
        List<String> lost = new ArrayList<>(history.lost());
        if (lost.isEmpty()) return lost;
        List<Path> logs = processes.nodes().stream().map(Node::log).toList();
        lost.set(0, lost.getFirst() + FileWarnings.in(logs, c.workspace().dataFolder()));
        return lost;
    }

    /** Arguments for messages that two consumers had at once; faults may cause that, so a quiet case asks. */
    public List<String> shared() {
        return history.shared();
    }

    private enum Drained {
        COMPLETELY,
        MARKER_OVERTOOK,
        TIMED_OUT
    }

    /**
     * Receives until the queue is empty and owes nothing. A missing message may be held for a dead consumer, so it
     * gets a whole bound. After that, a marker that passes through the queue proves that it is lost and not slow.
     */
    private Drained drain(QueueClient client, String queue) {
        Set<String> owed = history.owed(queue);
        Set<String> seen = new HashSet<>();
        long progressNanos = System.nanoTime();
        boolean markerArrived = false;
        Duration limit = deliveryBound().plus(seconds(10));
        for (var patience = Patience.of(limit); !patience.isOver(); ) {
            var got = client.receive(queue, seconds(1));
            if (got.isEmpty()) {
                if (seen.containsAll(owed)) return Drained.COMPLETELY;
                if (markerArrived) return Drained.MARKER_OVERTOOK;
                boolean overdue =
                        System.nanoTime() - progressNanos > deliveryBound().toNanos();
                if (overdue) client.offer(queue, QueueHistory.MARKER + System.nanoTime());
                continue;
            }
            client.ack();
            markerArrived = got.get().body().startsWith(QueueHistory.MARKER);
            if (!markerArrived && seen.add(got.get().body())) {
                progressNanos = System.nanoTime();
                patience = Patience.of(limit);
            }
        }
        return Drained.TIMED_OUT;
    }
}
