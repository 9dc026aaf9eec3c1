package hunt.coverage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kit.simulated.SkippedTime;
import kit.text.Json;
import org.HdrHistogram.IntCountsHistogram;
import workload.Refusals;

/** Counts the requests of a hunt's clients, by operation and over time. Its memory does not grow with the hunt. */
public final class Requests {
    private static final int MAX_SLICES = 400;
    private static final long MAX_MICROS = 60_000_000;

    public final Refusals refusals = new Refusals();

    private final long startNanos = SkippedTime.nanoTime();
    private final Map<String, Long> served = new TreeMap<>();
    private final Map<String, Long> checked = new TreeMap<>();
    /** The message for each kind of evidence, should it be missing. */
    private final Map<String, String> required = new TreeMap<>();

    private List<Slice> slices = new ArrayList<>();
    private long sliceMs = 200;
    private long failed;
    private long writes;
    private volatile long lastWriteNanos = System.nanoTime();

    private static final class Slice {
        final IntCountsHistogram micros = new IntCountsHistogram(MAX_MICROS, 1);
        final Set<String> faults = new TreeSet<>();
        long failed;
    }

    record Counts(
            Map<String, Long> served,
            Map<String, Long> checked,
            Map<String, String> required,
            long failed,
            Refusals.Counts refusals) {}

    synchronized Counts counts() {
        return new Counts(served(), checked(), new TreeMap<>(required), failed, refusals.counts());
    }

    synchronized void merge(Counts other) {
        other.served.forEach((operation, count) -> served.merge(operation, count, Long::sum));
        other.checked.forEach(this::checked);
        required.putAll(other.required);
        failed += other.failed;
        refusals.merge(other.refusals);
    }

    /** Records a request that has just ended. A successful write shows that the cluster serves. */
    public synchronized void record(String operation, boolean write, long callNanos, boolean success) {
        Slice slice = sliceAt(elapsedMs());
        served.merge(operation, success ? 1L : 0L, Long::sum);
        if (success) {
            slice.micros.recordValue(Math.min(MAX_MICROS, (System.nanoTime() - callNanos) / 1000));
            if (write) writes++;
            if (write && callNanos > lastWriteNanos) lastWriteNanos = callNanos;
        } else {
            slice.failed++;
            failed++;
        }
    }

    /** Whether a write was acknowledged that began after this time. */
    public boolean wasServedSince(long nanos) {
        return lastWriteNanos > nanos;
    }

    public long elapsedMs() {
        return (SkippedTime.nanoTime() - startNanos) / 1_000_000;
    }

    synchronized void markFault(String kind, long sinceMs) {
        sliceAt(elapsedMs());
        slices.subList((int) (sinceMs / sliceMs), slices.size()).forEach(slice -> slice.faults.add(kind));
    }

    private Slice sliceAt(long ms) {
        while (ms / sliceMs >= MAX_SLICES) halve();
        while (slices.size() <= ms / sliceMs) slices.add(new Slice());
        return slices.get((int) (ms / sliceMs));
    }

    private void halve() {
        List<Slice> merged = new ArrayList<>();
        for (int i = 0; i < slices.size(); i++) {
            if (i % 2 == 0) merged.add(new Slice());
            merged.getLast().micros.add(slices.get(i).micros);
            merged.getLast().faults.addAll(slices.get(i).faults);
            merged.getLast().failed += slices.get(i).failed;
        }
        slices = merged;
        sliceMs *= 2;
    }

    synchronized Map<String, Long> served() {
        return new TreeMap<>(served);
    }

    public synchronized void checked(String what, long count) {
        checked.merge(what, count, Long::sum);
    }

    public synchronized void require(String evidence, String ifMissing) {
        required.put(evidence, ifMissing);
    }

    /** Says which required evidence no round has had, or what the server has always refused. */
    synchronized Optional<String> missingEvidence() {
        return required.entrySet().stream()
                .filter(it -> checked.getOrDefault(it.getKey(), 0L) == 0)
                .map(Map.Entry::getValue)
                .findFirst()
                .or(refusals::describe);
    }

    public synchronized Map<String, Long> checked() {
        return new TreeMap<>(checked);
    }

    /** The number of acknowledged writes. */
    public synchronized long writes() {
        return writes;
    }

    public synchronized boolean isEmpty() {
        return served.isEmpty();
    }

    synchronized long failed() {
        return failed;
    }

    /** In the form of a load's slices, with the faults of each. */
    synchronized ObjectNode slices() {
        ObjectNode json = Json.MAPPER.createObjectNode().put("sliceMs", sliceMs);
        for (Slice slice : slices) {
            json.withArray("right").add(slice.micros.getTotalCount());
            json.withArray("wrong").add(slice.failed);
            json.withArray("p50").add(slice.micros.getValueAtPercentile(50) / 1e3);
            json.withArray("p99").add(slice.micros.getValueAtPercentile(99) / 1e3);
            json.withArray("max").add(slice.micros.getMaxValue() / 1e3);
            json.withArray("faults").add(String.join(", ", slice.faults));
        }
        return json;
    }
}
