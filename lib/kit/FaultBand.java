package kit;

import java.util.function.LongSupplier;
import kit.Result.FaultResult;
import kit.text.Secrets;

/** The time during which a fault was in a case, with what witnessed its two ends; a report draws it as a band. */
public final class FaultBand {
    private final String name;
    private final String target;
    private final long atMs;
    private final LongSupplier clock;
    private final Trail trail;
    private Long untilMs;
    private String witness;
    private String undone;
    private long changedNanos = System.nanoTime();

    FaultBand(String name, String target, LongSupplier clock, Trail trail) {
        this.name = name;
        this.target = Secrets.mask(target);
        this.clock = clock;
        this.trail = trail;
        atMs = clock.getAsLong();
    }

    /** It took effect, and this proves it. */
    public synchronized void tookEffect(String proof) {
        witness = Secrets.mask(proof);
        changedNanos = System.nanoTime();
        trail.note("fault " + name + " of " + target + ": " + proof);
    }

    /** It is over, although the proof of that comes later. */
    public synchronized void lifted() {
        if (untilMs == null) untilMs = clock.getAsLong();
    }

    /** It was undone, and this proves it. */
    public synchronized void undone(String proof) {
        undone = Secrets.mask(proof);
        changedNanos = System.nanoTime();
        lifted();
        trail.note("fault " + name + " of " + target + " undone: " + proof);
    }

    /** Withdraws the witness: the fault was injected, but did not reach the server. */
    public synchronized void missed() { witness = null; }

    synchronized long changedNanos() { return changedNanos; }

    synchronized FaultResult result() { return new FaultResult(name, target, atMs, untilMs, witness, undone); }
}
