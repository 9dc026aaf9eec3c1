package workload;

import history.linear.Outcome;
import java.util.ArrayList;
import java.util.List;

/** Collects the events of a runner. A pending operation counts as of unknown outcome. */
final class Recorder {
    /** Clients fall back to a light load beyond it, which bounds the memory and the checks of a round. */
    static final int MAX_EVENTS_AT_FULL_SPEED = 100_000;

    private final List<Event<? extends Op<?, ?>, ?>> events = new ArrayList<>();
    private final LoadControl control;
    private boolean keeps = true;
    private volatile boolean full;

    Recorder(LoadControl control) {
        this.control = control;
    }

    synchronized void keepNothing() {
        keeps = false;
    }

    synchronized <O extends Op<?, R>, R> Event<O, R> begin(String client, int node, O op) {
        var event = new Event<O, R>(
                events.size(), client, node, op, Outcome.UNKNOWN, null, "", System.nanoTime(), Long.MAX_VALUE);
        if (keeps) events.add(event);
        full = events.size() >= MAX_EVENTS_AT_FULL_SPEED;
        return event;
    }

    void end(Event<? extends Op<?, ?>, ?> event) {
        synchronized (this) {
            if (keeps) events.set(event.index(), event);
        }
        control.count(event.op().operation(), event.op().writes(), event.callNanos(), event.ok());
    }

    boolean isFull() {
        return full;
    }

    synchronized OpHistory history() {
        return new OpHistory(List.copyOf(events), false);
    }
}
