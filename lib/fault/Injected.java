package fault;

import java.util.Optional;
import java.util.function.Supplier;
import kit.Case;
import kit.FaultBand;
import kit.Inconclusive;
import kit.NoWitness;
import kit.Skipped;

/** A fault that took effect in a case, until it is undone: by {@link #undo}, by the end of a block, or by the end of the case. */
public final class Injected implements AutoCloseable {
    private final Case c;
    private final String name;
    private final FaultBand band;
    private final Witness witness;
    private final Impact impact;
    private boolean watching = true;
    private boolean undone;
    private volatile Optional<String> miss = Optional.empty();

    /** Faults that are still there when the case ends are mended then, the last one first. */
    Injected(Case c, Fault fault) {
        this.c = c;
        name = fault.name() + " of " + fault.target();
        band = c.faultBegins(fault.name(), fault.target());
        impact = orNoWitness(name + " cannot be injected", fault::watch);
        try {
            witness = orNoWitness(name + " cannot be injected", fault::inject);
        } catch (RuntimeException e) {
            var _ = impact.missed(); // ends the watch
            throw e;
        }
        band.tookEffect(witness.effect());
        if (fault.mendedAtEnd()) c.closeAtEnd(this);
        else endWatch();
    }

    /** Returns the reason if the fault missed the server. */
    private Optional<String> endWatch() {
        if (!watching) return Optional.empty();
        watching = false;
        Optional<String> missed = impact.missed().map(reason -> "the " + name + " did not hit the server: " + reason);
        miss = missed;
        missed.ifPresent(reason -> {
            band.missed();
            MissedFaults.report(c, reason);
        });
        return missed;
    }

    /** Why it did not hit the server. For a fault that is undone, that is known only afterwards. */
    public Optional<String> miss() { return miss; }

    private static <T> T orNoWitness(String what, Supplier<T> work) {
        try {
            return work.get();
        } catch (Inconclusive | Skipped e) {
            throw e;
        } catch (RuntimeException e) {
            throw new NoWitness(what + ": " + e.getMessage(), e);
        }
    }

    /** Its node was started again. {@link #undo} proves that once the node answers. */
    void lifted() { band.lifted(); }

    /** Mends what was broken, and proves it; a second call does nothing. */
    public synchronized void undo() {
        if (undone) return;
        undone = true;
        Optional<String> missed = endWatch();
        band.undone(orNoWitness(name + " cannot be undone", witness.undoing()));
        if (missed.isPresent() && impact.missStopsCase()) throw new NoWitness(missed.get());
    }

    @Override public void close() { undo(); }

    @Override public String toString() { return name; }
}
