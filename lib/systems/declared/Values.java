package systems.declared;

import cluster.NodeClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kit.Case;
import kit.Result;

/** The values of one cluster over all its rounds: writes, deletes, and the reads that compare them. */
final class Values {
    private static final String READ_BACK = "all values are read back";
    static final Duration USUAL_DELAY = Duration.ofSeconds(45);

    final ValueRequests requests;
    final ValueLog log;
    final ValueReader reader;
    private final Case c;
    private final SystemCluster cluster;
    private final int earlierFaults;

    /** What was read after the clocks had been set forwards, by at most this step. */
    record AfterClocks(Comparison read, Duration step) {}

    Values(Case c, SystemCluster cluster, ValueRequests requests, String clusterName) {
        this.c = c;
        this.cluster = cluster;
        this.requests = requests;
        var format = new ValueFormat((long) (c.seed() + clusterName).hashCode() << Integer.SIZE);
        log = new ValueLog(format, c::elapsedMs);
        reader = new ValueReader(cluster, requests, format);
        earlierFaults = c.faults().size();
    }

    Response send(Request request, ValueLog.Value value, ValueLog.Change change) {
        Response response = request.send(cluster.viewOf(change.node).withValue(value.text));
        if (response.isSuccess()) log.acknowledge(change);
        return response;
    }

    FaultTimes faultTimes() {
        List<Result.FaultResult> all = c.faults();
        return new FaultTimes(all.subList(earlierFaults, all.size()), requests.durableAfter);
    }

    /** Reads all values. The number 0 was never sent, and so exposes a server that echoes its requests. */
    Comparison compare(FaultTimes faults) {
        return compare(IntStream.rangeClosed(0, log.size()).boxed().toList(), faults);
    }

    private Comparison compare(List<Integer> numbers, FaultTimes faults) {
        long beginMs = c.elapsedMs();
        List<ValueReader.Reading> readings = reader.read(numbers);
        // an answer may have been on its way when the clients stopped
        Predicate<ValueLog.Change> isOwed =
                change -> faults.isOwed(change) && change.acknowledgedMs.getAsLong() <= beginMs;
        return new Comparison(log.all(), readings, requests, isOwed, reader.mentions());
    }

    /** Reads again until nothing is unsettled, or until no value has settled for this time. */
    Comparison settle(Comparison first, Duration limit, FaultTimes faults) {
        return settle(first, new Polling(READ_BACK, limit), faults);
    }

    /** As {@link #settle}, after that has waited in vain. */
    Comparison settleLate(Comparison last, Duration limit, FaultTimes faults) {
        return settle(last, new Polling(READ_BACK, limit).rarely(), faults);
    }

    /**
     * Values may wait for a time that a clock has shown before it was set back. Reads again with the clocks at that
     * time. Empty if no clock can explain the wait, or if the read fails.
     */
    Optional<AfterClocks> settleByClocks(Comparison last, Duration waited, Duration limit, FaultTimes faults) {
        if (last.isSettled() || last.hasWrongData()) return Optional.empty();
        Duration step = NodeClock.advanceToLatest(cluster.clocks(), waited);
        if (step.isZero()) return Optional.empty();
        Comparison read = settle(last, limit, faults);
        return read.failed.isEmpty() ? Optional.of(new AfterClocks(read, step)) : Optional.empty();
    }

    private Comparison settle(Comparison first, Polling polling, FaultTimes faults) {
        Comparison last = first;
        int fewest = Integer.MAX_VALUE;
        while (!last.isSettled() && !last.hasWrongData() && polling.goesOn(last)) {
            if (last.failed.isEmpty())
                fewest = Math.min(fewest, last.unsettled().size());
            last = last.failed.isEmpty()
                    ? compare(
                            last.unsettled().stream().map(value -> value.number).toList(), faults)
                    : compare(faults);
            if (last.failed.isEmpty() && last.unsettled().size() < fewest) polling.restart();
        }
        return last;
    }
}
