package hunt.coverage;

import fault.kinds.FaultKind;
import fault.kinds.Trait;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The measured failover time, from which the waits of a hunt are drawn. */
public final class Pace {
    private static final int FIRST_GUESS_MS = 1000;
    private static final int MIN_MS = 150;
    private static final int MAX_MS = 5000;
    private static final int KEPT = 15;
    private static final int MAX_SPEEDUP = 50;

    private final Deque<Long> samples = new ArrayDeque<>();
    /** A server may notice a crash at once, and silence only by a timeout. */
    private final Map<String, Pace> byFault = new HashMap<>();

    private BooleanSupplier lightLoad = () -> true;
    private boolean measuredUnderLightLoad;

    /** Takes a supplier, since a workload draws its load only after the round has begun. */
    public synchronized void roundBegins(BooleanSupplier hasLightLoad) {
        lightLoad = hasLightLoad;
    }

    /** A far shorter outage than usual was no failover: the fault hit a node that no longer led. */
    public synchronized void add(long millis) {
        if (isMeasured() && millis < measuredMs() / MAX_SPEEDUP) return;
        // requests queue up under a heavy load, so its times count only while there are no others
        boolean light = lightLoad.getAsBoolean();
        if (measuredUnderLightLoad && !light) return;
        if (light && !measuredUnderLightLoad) samples.clear();
        measuredUnderLightLoad = light;
        samples.addLast(millis);
        if (samples.size() > KEPT) samples.removeFirst();
    }

    /** Records that another node took writes so long after this fault had silenced the leader. */
    public synchronized void addFailover(FaultKind fault, long millis) {
        // an election was under way already
        if (hasFailedOver() && millis < Math.min(MIN_MS, measuredMs() / 4)) return;
        add(millis);
        Pace own = byFault.computeIfAbsent(key(fault), _ -> new Pace());
        own.roundBegins(lightLoad);
        own.add(millis);
    }

    /** Whether the failover after this fault deserves a long wait, as the first one of its kind does. */
    public synchronized boolean takeFirstTurn(FaultKind fault) {
        return byFault.putIfAbsent(key(fault), new Pace()) == null && (!isMeasured() || hasFailedOver());
    }

    private static String key(FaultKind fault) {
        return fault.has(Trait.RESTARTS) ? "crash" : fault.name();
    }

    public synchronized boolean hasFailedOver() {
        return byFault.values().stream().anyMatch(Pace::isMeasured);
    }

    /** The pace after this kind of fault, or the overall one until that is measured. */
    public synchronized Pace after(FaultKind fault) {
        return Optional.ofNullable(byFault.get(key(fault)))
                .filter(Pace::isMeasured)
                .orElse(this);
    }

    public synchronized boolean isMeasured() {
        return !samples.isEmpty();
    }

    /** The measured time, within the limits that keep rounds short. */
    public int failoverMs() {
        return Math.clamp(measuredMs(), MIN_MS, MAX_MS);
    }

    /** The median of the last measurements. */
    public synchronized long measuredMs() {
        if (samples.isEmpty()) return FIRST_GUESS_MS;
        return samples.stream().sorted().toList().get((samples.size() - 1) / 2);
    }
}
