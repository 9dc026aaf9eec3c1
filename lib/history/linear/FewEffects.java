package history.linear;

import java.util.BitSet;

/**
 * Looks for an order in which few operations of unknown outcome took effect: none at first, then one more at a time, whichever brings the
 * search farthest. That finds an order quickly where there are many; where it finds none, there may be one.
 */
final class FewEffects {
    private final Steps h;
    private final Meter meter;
    private final BitSet leftOut = new BitSet();
    /** When the last search could go no further. */
    private long farthest = Long.MIN_VALUE;

    FewEffects(Steps h, Meter meter) {
        this.h = h;
        this.meter = meter;
        for (int i = 0; i < h.size(); i++) leftOut.set(i, !h.required(i));
    }

    /** @throws Meter.Exhausted beyond the budget, or where more time would not help */
    boolean linearizable() {
        while (!searched()) {
            int helps = -1;
            for (int i = leftOut.nextSetBit(0); i >= 0 && h.calls[i] <= farthest; i = leftOut.nextSetBit(i + 1)) {
                long before = farthest;
                leftOut.clear(i);
                if (searched()) return true;
                leftOut.set(i);
                if (farthest > before) helps = i;
            }
            if (helps < 0)
                throw new Meter.Exhausted(
                        "no verdict, since no single operation of unknown outcome explains what was seen", true);
            leftOut.clear(helps);
        }
        return true;
    }

    private boolean searched() {
        var search = new WingGongLowe(h, leftOut, meter);
        if (search.linearizable()) return true;
        farthest = Math.max(farthest, h.ends[search.impossibleEnd()]);
        return false;
    }
}
