package systems.declared;

import hunt.Round;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import kit.Patience;
import kit.WaitObserver;
import kit.simulated.Simulator;
import org.apache.commons.lang3.ObjectUtils;
import systems.declared.ValueLog.Value;

/**
 * The final reads of one cluster. If the system declares a long delay, a round carries its outstanding values over to
 * the next one. Only a wait without faults can call them late or lost, and the cluster's end always has one.
 */
final class ReadBack {
    /** A late value is told from a lost one by waiting longer, which costs little in virtual time. */
    private static final Duration LEAST_GRACE = Simulator.isInside() ? Duration.ofMinutes(8) : Duration.ZERO;
    /** Values are carried over once none has appeared for this time. */
    private static final Duration SHORT_WAIT = Duration.ofSeconds(2);
    /** A round waits after all once values were outstanding for so many times the delay. */
    private static final int DELAYS_PER_WAIT = 3;

    final Values values;
    private final Duration delay;
    private final Duration grace;
    private final boolean canCarryOver;
    /** Present while values are outstanding. */
    private volatile Optional<Patience> carrying = Optional.empty();

    ReadBack(Values values, Duration delay, boolean hasSeveralRounds) {
        this.values = values;
        this.delay = delay;
        grace = ObjectUtils.max(delay.dividedBy(2), LEAST_GRACE);
        canCarryOver = hasSeveralRounds
                && values.requests.declaredDelay.orElse(Duration.ZERO).compareTo(Values.USUAL_DELAY) > 0;
    }

    boolean hasOutstandingValues() {
        return carrying.isPresent();
    }

    ValueChecks afterRound(Round round) {
        return read(round, canCarryOver && carrying.filter(Patience::isOver).isEmpty());
    }

    ValueChecks atEnd(Round last) {
        return read(last, false);
    }

    private ValueChecks read(Round round, boolean mayCarryOver) {
        WaitObserver.allow(delay.multipliedBy(2).plus(grace));
        FaultTimes faults = values.faultTimes();
        long beginNanos = System.nanoTime();
        Comparison first = values.compare(faults);
        if (mayCarryOver) first = values.settle(first, SHORT_WAIT, faults);
        boolean carriesOver = mayCarryOver && first.failed.isEmpty() && !first.isSettled();
        Comparison inTime = carriesOver ? first : values.settle(first, delay, faults);
        Comparison atLast = carriesOver ? first : values.settleLate(inTime, grace, faults);
        Duration waited = delay.plus(grace);
        Optional<Values.AfterClocks> byClocks =
                carriesOver ? Optional.empty() : values.settleByClocks(atLast, waited, delay, faults);
        carrying = carriesOver
                ? carrying.or(() -> Optional.of(Patience.of(delay.multipliedBy(DELAYS_PER_WAIT))))
                : Optional.empty();
        round.count("read", false, beginNanos, atLast.failed.isEmpty());
        if (carriesOver || atLast.isSettled()) countEvidence(round, atLast);
        return new ValueChecks(
                values.requests,
                values.log.format,
                faults,
                inTime,
                byClocks.map(Values.AfterClocks::read).orElse(atLast),
                delay,
                waited,
                carriesOver,
                byClocks.map(Values.AfterClocks::step).orElse(Duration.ZERO));
    }

    private void countEvidence(Round round, Comparison read) {
        round.checked(
                "acknowledged values",
                read.confirmed.stream().filter(value -> !value.wasRead).count());
        Set<Value> outstanding = Set.copyOf(read.unsettled());
        values.log.all().stream()
                .filter(value -> !outstanding.contains(value)
                        && read.readings.stream().anyMatch(it -> it.numbers().contains(value.number)))
                .forEach(value -> value.wasRead = true);
        round.requireEvidence("acknowledged values", "no acknowledged value was old enough to be owed");
        if (values.requests.delete.isPresent()) round.checked("deleted values", read.confirmedDeletes);
    }
}
