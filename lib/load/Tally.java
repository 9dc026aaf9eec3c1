package load;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;

/**
 * The results of one HTTP loop, or of all threads that make calls. These share one, since its histograms take 750 KB
 * for each operation and phase. Other threads read the live numbers, and the rest once the senders have ended.
 */
final class Tally {
    private final Phases phases;
    private final int operations;
    private final List<Latencies[]> cells = new ArrayList<>();
    final Slices slices = new Slices();
    /** By phase: how many right answers came in it, whenever they fell due; none after the schedule's end. */
    private final Map<Integer, Long> answered = new HashMap<>();
    final Histogram lag = new Histogram(Latencies.HIGHEST_NANOS, 3);
    final SingleWriterRecorder live = new SingleWriterRecorder(Latencies.HIGHEST_NANOS, 2);
    final AtomicLong sent = new AtomicLong();
    /** Set lazily: the live line need not be up to date to the request. */
    final AtomicLong ended = new AtomicLong();
    final AtomicLong errors = new AtomicLong();
    private final Clock clock;
    private final long countsFromNanos;
    private final boolean closed;
    /** Requests that were sent only after the schedule's end. */
    final AtomicLong lateSent = new AtomicLong();

    /** @param countsFromNanos when the warm-up is over */
    Tally(Phases phases, int operations, Clock clock, long countsFromNanos, boolean closed) {
        this.clock = clock;
        this.countsFromNanos = countsFromNanos;
        this.closed = closed;
        this.phases = phases;
        this.operations = operations;
    }

    /** A request was sent at this time. */
    void sent(long nowNanos) {
        sent.incrementAndGet();
        if (nowNanos > clock.endNanos()) lateSent.incrementAndGet();
    }

    /**
     * All times count from the start of the load.
     *
     * @param lateNanos for how long, at most, the sender itself kept the request and its answer waiting
     * @param error null for a right answer
     * @return the latencies that now include it
     */
    synchronized Latencies ended(
            int operation, long dueNanos, long sentNanos, long doneNanos, long lateNanos, String error) {
        // a client of a closed load sends nothing while it waits, so no other request would show a hang that outlasts the warm-up
        if (closed && dueNanos < countsFromNanos && doneNanos > countsFromNanos)
            return ended(operation, countsFromNanos, Math.max(sentNanos, countsFromNanos), doneNanos, lateNanos, error);
        if (dueNanos >= countsFromNanos) lag.recordValue(Latencies.bounded(lateNanos));
        int phase = phases.of(dueNanos, doneNanos);
        long beforeFaultNanos = phases.fromNanos(phase) - dueNanos;
        if (beforeFaultNanos > 0) cell(phases.at(dueNanos), operation).waitedUntilFault(beforeFaultNanos);
        Latencies cell = cell(phase, operation);
        if (error == null) {
            cell.right(doneNanos - dueNanos, doneNanos - sentNanos);
            live.recordValue(Latencies.bounded(doneNanos - dueNanos));
            if (doneNanos <= clock.endNanos()) answered.merge(phases.at(doneNanos), 1L, Long::sum);
        } else {
            cell.wrong(doneNanos - dueNanos, error);
            errors.lazySet(errors.getPlain() + 1);
        }
        slices.add(dueNanos, doneNanos - dueNanos, error != null);
        ended.lazySet(ended.getPlain() + 1);
        return cell;
    }

    /** As {@link #ended}, for a call. */
    synchronized void callEnded(int operation, long dueNanos, long sentNanos, long doneNanos, long lateNanos,
            CallOutcome outcome, GcDelays.OfCall gc) {
        Latencies cell = ended(operation, dueNanos, sentNanos, doneNanos, lateNanos, outcome.error());
        if (outcome.unanswered()) cell.unanswered(outcome.error());
        cell.paused(gc);
        Latencies whenDue = cell(phases.at(dueNanos), operation);
        if (whenDue != cell) whenDue.gcUntilFault.add(gc.correctedMs());
    }

    private Latencies cell(int phase, int operation) {
        while (cells.size() <= phase) cells.add(new Latencies[operations]);
        Latencies[] row = cells.get(phase);
        if (row[operation] == null) row[operation] = new Latencies();
        return row[operation];
    }

    long answeredIn(int phase) { return answered.getOrDefault(phase, 0L); }

    /** Null where there was none. */
    Latencies found(int phase, int operation) { return phase < cells.size() ? cells.get(phase)[operation] : null; }
}
