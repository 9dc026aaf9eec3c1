package trace.clock;

import java.math.BigInteger;
import java.time.Duration;

/**
 * How a clock goes wrong, in nanoseconds.
 *
 * @param since the time of the machine from which on it gains
 * @param gain in 2^20 of its nanoseconds
 */
public record ClockSetting(long since, long ahead, long gain) {
    public static final ClockSetting RIGHT = new ClockSetting(0, 0, 0);
    private static final int GAIN_BITS = 20;

    /**
     * @param ahead less than nothing for a clock that is behind;
     * @param gain what it gains or loses of each second from now on
     */
    public static ClockSetting of(Duration ahead, double gain) {
        long now = System.currentTimeMillis() * 1_000_000;
        return new ClockSetting(now, ahead.toNanos(), Math.round(gain * (1 << GAIN_BITS)));
    }

    /** The clock's reading at a time of the machine. */
    public long shows(long machine) {
        return machine + ahead + gainedIn(machine - since);
    }

    /** The gain in so much time of the machine, rounded down. The product exceeds 64 bits within hours. */
    public long gainedIn(long nanos) {
        return (Math.multiplyHigh(nanos, gain) << (Long.SIZE - GAIN_BITS)) | ((nanos * gain) >>> GAIN_BITS);
    }

    /** The first time of the machine at which the clock has advanced to the reading, or {@link Long#MAX_VALUE}. */
    public long reaches(long reading) {
        if (gain == 0) return ahead < 0 && reading > Long.MAX_VALUE + ahead ? Long.MAX_VALUE : reading - ahead;
        BigInteger rate = BigInteger.valueOf((1L << GAIN_BITS) + gain);
        if (rate.signum() <= 0) return Long.MAX_VALUE;
        BigInteger distance = BigInteger.valueOf(reading).subtract(BigInteger.valueOf(since + ahead));
        BigInteger[] division = distance.shiftLeft(GAIN_BITS).divideAndRemainder(rate);
        BigInteger elapsed = division[1].signum() > 0 ? division[0].add(BigInteger.ONE) : division[0];
        return elapsed.add(BigInteger.valueOf(since))
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }
}
