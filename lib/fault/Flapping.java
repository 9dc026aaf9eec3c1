package fault;

import java.time.Duration;
import kit.NoWitness;
import kit.Unchecked;

/**
 * Links that are cut and healed several times; when it is injected the last flap is over. Witnesses: both of each {@link Cut}.
 *
 * @param cutFor how long they stay cut each time, once that is proven
 * @param wholeFor how long they stay whole in between, once that is proven
 */
public record Flapping(Cut cut, int times, Duration cutFor, Duration wholeFor) implements Fault {
    @Override public String target() { return cut.target(); }

    @Override public Impact watch() { return cut.watch(); }

    @Override public Witness inject() {
        if (times <= 0) throw new NoWitness("links that flap " + times + " times do not flap");
        String broken = "";
        String whole = "";
        for (int flap = 1; flap <= times; flap++) {
            Witness witness = cut.inject();
            broken = witness.effect();
            Unchecked.run(() -> Thread.sleep(cutFor));
            whole = witness.undoing().get();
            if (flap < times) Unchecked.run(() -> Thread.sleep(wholeFor));
        }
        return new Witness(times + " times: " + broken + "; then " + whole, () -> LinkFault.restored(cut.links(), cut.over()));
    }
}
