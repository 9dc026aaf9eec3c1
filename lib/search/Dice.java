package search;

import java.util.List;
import java.util.SplittableRandom;

/** Draws from SplitMix64 by remainders: a seed stands for the same schedule in every release. */
public record Dice(SplittableRandom random) {
    public Dice(long seed) {
        this(new SplittableRandom(seed));
    }

    /** From {@code least} to {@code most}, both included. */
    public int between(int least, int most) {
        return least + (int) Long.remainderUnsigned(random.nextLong(), most - least + 1L);
    }

    /** Returns true in so many of a hundred draws. */
    public boolean chance(int percent) {
        return between(1, 100) <= percent;
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(between(0, choices.size() - 1));
    }
}
