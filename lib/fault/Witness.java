package fault;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kit.NoWitness;
import kit.Patience;
import kit.WaitObserver;

/**
 * The measured proof that a fault took effect, and the way to undo it, which brings a proof of its own.
 *
 * @param effect what was measured, such as "pid 4711 is in state T"
 * @param undoing undoes the fault and returns what was measured then
 */
public record Witness(String effect, Supplier<String> undoing) {
    /**
     * Measures until what it sees proves the matter. Returns what was seen last.
     *
     * @param what for the message of {@link NoWitness} when the time is over, as in "pid 4711 is stopped"
     */
    public static <T> T of(String what, Duration limit, Supplier<T> measure, Predicate<T> proof) {
        T seen = Patience.lastWhile(proof.negate(), limit, () -> {
            WaitObserver.poll(what);
            return measure.get();
        });
        if (proof.test(seen)) return seen;
        throw new NoWitness("no witness within " + limit.toMillis() + " ms that " + what + "; last seen: " + seen);
    }
}
