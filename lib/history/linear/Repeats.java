package history.linear;

import java.util.Arrays;

/**
 * Lets operations of unknown outcome take effect as often as they are of use, so that configurations need not tell which of them did,
 * and looks afterwards whether one did so more than once. Where there is no order even so, there is none. Where there is one in which none did,
 * it is an order of the history. Only if every way needs one of them twice does that one count from then on, and the sweep begins anew
 * (Clarke et al., "Counterexample-guided abstraction refinement", CAV 2000). Without this a configuration is needed for each set of them.
 *
 * <p>At the end of a configuration, not to tell it from others: a bit by slot for who took effect, who was the first to do so twice, and what the way
 * has cost. One without a repeat is cheaper than any other, then the one with fewer effects.
 */
final class Repeats {
    private static final int REPEAT = 32; // the bit above the number of effects

    private final Slots slots;
    private final int words;
    private final int from;
    private final int most;
    /** By slot: whether this operation of unknown outcome takes effect once at most. */
    final boolean[] counted;
    /** By slot: whether the operation of unknown outcome that it will have in the end was called; others may have it before. */
    final boolean[] called;
    /** By slot: who would have taken effect again, had it not been too often already. */
    private final boolean[] denied;

    /**
     * @param key how many longs tell configurations apart
     * @param most repeats on one way; 0: each operation takes effect once at most from the start
     */
    Repeats(Slots slots, int key, int most) {
        this.slots = slots;
        from = key;
        words = (slots.count + 63) / 64;
        counted = new boolean[slots.count];
        Arrays.fill(counted, most == 0);
        this.most = most;
        called = new boolean[slots.count];
        denied = new boolean[slots.count];
    }

    /** How many longs a configuration has. */
    int width() {
        return slots.unknown ? from + words + 2 : from;
    }

    void begin() {
        Arrays.fill(called, false);
    }

    /** Takes note of an effect; false where there were too many repeats on the way: a counter could grow for ever. Equal operations take turns; {@code first} is the slot of the one that was called first. */
    boolean add(long[] config, int first) {
        int slot = first;
        while (slot != Slots.NONE && (config[from + (slot >> 6)] >>> slot & 1) != 0) slot = slots.laterTwins[slot];
        if (slot != Slots.NONE && called[slot]) {
            config[from + (slot >> 6)] |= 1L << slot;
            config[from + words + 1]++;
            return true;
        }
        denied[first] |= repeats(config, 0) == most;
        if (repeats(config, 0) == most) return false;
        if (repeats(config, 0) == 0) config[from + words] = first;
        config[from + words + 1] += 1L << REPEAT;
        return true;
    }

    /** How often an operation took effect again on the way to the configuration that begins here. */
    long repeats(long[] rows, int begin) {
        return slots.unknown ? rows[begin + from + words + 1] >>> REPEAT : 0;
    }

    /** Whether there is no way without a repeat to any of these; if so, one of those that did it on the best way counts from now on. */
    boolean needed(LongTable configs) {
        if (!slots.unknown) return false;
        int best = 0;
        for (int r = 0; r < configs.count(); r++) {
            if (repeats(configs.rows(), r * width()) == 0) return false;
            if (repeats(configs.rows(), r * width()) < repeats(configs.rows(), best * width())) best = r;
        }
        count((int) configs.rows()[best * width() + from + words]);
        return true;
    }

    private void count(int first) {
        for (int slot = first; slot != Slots.NONE; slot = slots.laterTwins[slot]) counted[slot] = true;
    }

    /** Whether there may be a way with more repeats; if so, who was denied them counts from now on. */
    boolean denied() {
        boolean any = false;
        for (int slot = 0; slot < denied.length; slot++) {
            if (!denied[slot]) continue;
            denied[slot] = false;
            count(slot);
            any = true;
        }
        return any;
    }
}
