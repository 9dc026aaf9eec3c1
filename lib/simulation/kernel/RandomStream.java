package simulation.kernel;

import java.util.random.RandomGenerator;

/** Random numbers that depend only on a seed and a purpose (SplitMix64). */
public final class RandomStream implements RandomGenerator {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    private long state;

    public RandomStream(long seed, String purpose) {
        restart(seed, purpose);
    }

    void restart(long seed, String purpose) {
        state = mix(seed);
        for (int i = 0; i < purpose.length(); i++) state = mix(state ^ purpose.charAt(i));
    }

    /** A bijection in which each bit of the input affects each bit of the output. */
    static long mix(long value) {
        long bits = value + GOLDEN_GAMMA;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }

    @Override
    public long nextLong() {
        state += GOLDEN_GAMMA;
        return mix(state);
    }

    public boolean oneIn(int count) {
        return nextInt(count) == 0;
    }
}
