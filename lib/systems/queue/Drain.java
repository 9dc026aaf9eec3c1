package systems.queue;

import history.linear.Outcome;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import kit.Patience;
import kit.SetupError;
import systems.queue.QueueWorkload.Ack;
import systems.queue.QueueWorkload.Receive;
import systems.queue.QueueWorkload.Send;
import workload.Caller;
import workload.Event;

/**
 * Receives until a queue is empty and owes nothing. A missing message may be held for a dead consumer, so it gets a
 * whole bound. After that, a marker that passes through the queue proves that it is lost and not slow.
 */
final class Drain {
    private final Queues queues;
    private final String queue;
    private State state = State.UNFINISHED;
    private String error = "";

    private enum State {
        UNFINISHED,
        EMPTY,
        MARKER_OVERTOOK,
        TIMED_OUT
    }

    Drain(Queues queues, String queue) {
        this.queues = queues;
        this.queue = queue;
    }

    /** Goes on until the drain ends, or a request fails. */
    void resume(Caller<QueueClient> caller) {
        if (state == State.UNFINISHED) state = receiveAll(caller);
    }

    void requireEnded() {
        if (state == State.UNFINISHED) throw new SetupError(error);
    }

    boolean provesLoss() {
        return state == State.MARKER_OVERTOOK;
    }

    private State receiveAll(Caller<QueueClient> caller) {
        Set<String> seen = new HashSet<>();
        long progressNanos = System.nanoTime();
        boolean markerArrived = false;
        Duration limit = queues.deliveryBound().plus(queues.seconds(10));
        for (var patience = Patience.of(limit); !patience.isOver(); ) {
            int owed = queues.history.owedCount(queue);
            var got = caller.send(new Receive(queue, queues.seconds(1).toMillis()));
            if (!got.ok()) return failed(got);
            if (got.result().isEmpty()) {
                if (owed == 0) return State.EMPTY;
                if (markerArrived) return State.MARKER_OVERTOOK;
                if (System.nanoTime() - progressNanos <= queues.deliveryBound().toNanos()) continue;
                var marker = caller.send(new Send(queue, queues.history.newMarker(), 0));
                if (marker.outcome() == Outcome.UNKNOWN) return failed(marker);
                continue;
            }
            String message = got.result().get();
            var ack = caller.send(new Ack(message));
            if (!ack.ok()) return failed(ack);
            markerArrived = queues.history.isMarker(message);
            if (!markerArrived && (seen.add(message) || queues.history.owedCount(queue) < owed)) {
                progressNanos = System.nanoTime();
                patience = Patience.of(limit);
            }
        }
        return State.TIMED_OUT;
    }

    private State failed(Event<?, ?> event) {
        error = event.error();
        return State.UNFINISHED;
    }
}
