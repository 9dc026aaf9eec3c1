package systems.queue;

import static hunt.Counterexamples.none;
import static kit.FailureKind.liveness;
import static systems.queue.Queues.BACKLOG;
import static systems.queue.Queues.JOBS;

import cluster.Wait.Seen;
import driver.NotTaken;
import driver.QueueServer.Feature;
import hunt.Counterexamples;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import org.apache.commons.lang3.StringUtils;
import systems.own.SessionLoad;
import workload.Anomalies;
import workload.Caller;
import workload.ClientGroup;
import workload.LoadShape;
import workload.Op;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/** Producers fill two queues, and consumers empty one. The checks span all rounds of a cluster. */
final class QueueWorkload implements Workload {
    static final String REMOVED = "removed messages";

    private static final int CLIENTS = 3;
    private static final int MANY_CLIENTS = 12;
    /** Producers slow down at this length of a queue, which bounds the time of its drain. */
    private static final int LONG_QUEUE = 2000;

    private static final int THROTTLE_MS = 100;
    private static final int EMPTY_POLL_MS = 5;
    private static final int MAX_SLOW_HOLD_MS = 600;

    private final Queues queues;
    private final QueueHistory history;
    private final SessionLoad<QueueClient> load;
    private final int largeBytes;
    private final int inheritedBacklog;
    private final AtomicInteger received = new AtomicInteger();
    private volatile boolean underFaults;
    private boolean keepsBacklog;
    private boolean lossIsProven;
    private int firstDrainEvent = Integer.MAX_VALUE;
    private boolean acksWork = true;

    /** The body is the id, padded to so many bytes. */
    record Send(String queue, String id, int bytes) implements Op.Write<QueueClient, Void> {
        @Override
        public Void send(QueueClient client) throws NotTaken {
            String answer = client.offer(queue, StringUtils.rightPad(id, bytes, '.'));
            if (!answer.equals(QueueClient.CONFIRMED)) throw new NotTaken(answer);
            return null;
        }

        @Override
        public List<String> requiredFeatures() {
            return List.of("send to " + queue);
        }
    }

    /** A client library may answer these by itself, so that they do not prove that the server takes writes. */
    interface ConsumerOp<R> extends Op<QueueClient, R> {
        @Override
        default boolean writes() {
            return false;
        }
    }

    /** Returns the start of the body. */
    record Receive(String queue, long waitMs) implements ConsumerOp<Optional<String>> {
        @Override
        public Optional<String> send(QueueClient client) {
            var message = waitMs == 0 ? client.poll(queue) : client.receive(queue, Duration.ofMillis(waitMs));
            return message.map(it -> QueueHistory.shown(it.body()));
        }
    }

    record Ack(String message) implements ConsumerOp<Void> {
        @Override
        public Void send(QueueClient client) {
            client.ack();
            return null;
        }
    }

    record GiveBack(String message) implements ConsumerOp<Void> {
        @Override
        public Void send(QueueClient client) {
            client.giveBack();
            return null;
        }
    }

    /** Every seventh message is padded to the large size. A backlog that is kept is left for a later round. */
    QueueWorkload(Queues queues, SessionLoad<QueueClient> load, int largeBytes, boolean keepsBacklog) {
        this.queues = queues;
        this.load = load;
        this.largeBytes = largeBytes;
        this.keepsBacklog = keepsBacklog;
        history = queues.history;
        inheritedBacklog = history.owedCount(BACKLOG);
    }

    @Override
    public void prepare(WorkloadRunner runner) {
        queues.declareWorkQueues();
    }

    @Override
    public List<ClientGroup<?>> clients() {
        return List.of(
                load.writers("producers", this::produce).count(CLIENTS).saturatedBy(MANY_CLIENTS),
                load.consumers("consumers", this::consume).count(CLIENTS).saturatedBy(MANY_CLIENTS));
    }

    private Seen<Boolean> produce(Caller<QueueClient> caller) {
        int number = queues.nextMessageNumber();
        String queue = goesToBacklog(number) && !isLong(BACKLOG) ? BACKLOG : JOBS;
        var sent = caller.send(new Send(queue, "m" + number, number % 7 == 0 ? largeBytes : 0));
        if (isLong(queue)) caller.hold(THROTTLE_MS * caller.number());
        return Seen.when(sent.ok(), sent.error());
    }

    private boolean goesToBacklog(int number) {
        return switch (load.shape()) {
            case LIGHT, SATURATED, SLOW_CONSUMERS -> number % 4 == 0;
            case GROWTH -> number % 4 != 0;
            case HOT_KEY -> false;
        };
    }

    private boolean isLong(String queue) {
        return history.owedCount(queue) >= LONG_QUEUE;
    }

    private Seen<Boolean> consume(Caller<QueueClient> caller) {
        var got = caller.send(new Receive(JOBS, 0));
        if (!got.ok() || got.result().isEmpty()) {
            caller.hold(EMPTY_POLL_MS);
            return Seen.notYet(got.error());
        }
        if (underFaults && load.shape() == LoadShape.SLOW_CONSUMERS)
            caller.hold(caller.dice().between(0, MAX_SLOW_HOLD_MS));
        String message = got.result().get();
        ConsumerOp<Void> answer = received.incrementAndGet() % 10 == 0 ? new GiveBack(message) : new Ack(message);
        var answered = caller.send(answer);
        return Seen.when(answered.ok(), answered.error());
    }

    @Override
    public void beforeFaults() {
        if (load.shape() != LoadShape.GROWTH) queues.carriesOn(); // otherwise the consumers wait for the heal
        underFaults = true;
    }

    @Override
    public void afterFaults() {
        underFaults = false;
        queues.carriesOn();
    }

    @Override
    public void finish(WorkloadRunner runner) {
        firstDrainEvent = runner.history().events().size();
        if (keepsBacklog) lossIsProven = queues.drain(runner, List.of(JOBS));
        else drainAll(runner);
    }

    void drainAll(WorkloadRunner runner) {
        int backlog = history.owedCount(BACKLOG);
        keepsBacklog = false;
        lossIsProven = queues.drain(runner, List.of(JOBS, BACKLOG));
        load.checked().accept("backlog messages", backlog);
        load.checked().accept("messages of earlier rounds", inheritedBacklog);
    }

    @Override
    public void check(Case c, OpHistory operations) {
        load.checked().accept("messages", operations.ok(Ack.class).size());
        int removed = removedMessages(operations);
        load.checked().accept(REMOVED, removed);
        acksWork = removed > 0;
        // a send reaches the history of the queues only when it ends
        boolean sendsEnded = operations.of(Send.class).stream().allMatch(it -> it.returnNanos() != Long.MAX_VALUE);
        if (operations.isComplete()) checkDrained(c);
        else if (sendsEnded) checkDeliveries(c);
    }

    /** Counts the messages that did not come again after an ack. Nothing follows the drain, so its acks show nothing. */
    private int removedMessages(OpHistory operations) {
        Set<String> removed = new HashSet<>();
        for (var ack : operations.ok(Ack.class))
            if (ack.index() < firstDrainEvent) removed.add(ack.op().message());
        for (var got : operations.ok(Receive.class))
            if (got.index() >= firstDrainEvent) got.result().ifPresent(removed::remove);
        return removed.size();
    }

    void checkDrained(Case c) {
        List<String> lost = queues.withFileWarnings(history.lostOutside(keepsBacklog ? Set.of(BACKLOG) : Set.of()));
        var delivered = none("each confirmed message reaches a consumer");
        c.check(
                "history.none-lost",
                Anomalies.each("lost message", lost),
                lossIsProven ? delivered : liveness(delivered));
        c.requireEvidence("the history of the queues", history.evidence());
        checkDeliveries(c);
    }

    private void checkDeliveries(Case c) {
        c.check(
                "history.none-invented",
                Anomalies.each("invented message", history.invented()),
                none("only messages that were sent"));
        // a fault may take an acknowledgement, and only a mark tells that repeat from a wrong one
        if (queues.has(Feature.MARKS_REDELIVERY) || c.faults().isEmpty())
            Counterexamples.checkNone(
                    c,
                    "history.none-repeated",
                    acksWork ? 1 : 0,
                    Anomalies.each("repeated message", history.repeated()),
                    "no unmarked delivery after an ack");
        c.check(
                "history.in-order",
                Anomalies.each("wrong order", history.overtaken(BACKLOG)),
                none("the order of each producer"));
    }
}
