package cluster;

import java.time.Duration;

/**
 * How a clock goes wrong, in nanoseconds.
 *
 * @param since the time of the machine from which on it gains
 * @param gain in 2^20 of its nanoseconds
 */
public record ClockSetting(long since, long ahead, long gain) {
    static final ClockSetting RIGHT = new ClockSetting(0, 0, 0);
    private static final int GAIN_BITS = 20;

    /**
     * @param ahead less than nothing for a clock that is behind;
     * @param gain what it gains or loses of each second from now on
     */
    public static ClockSetting of(Duration ahead, double gain) {
        long now = System.currentTimeMillis() * 1_000_000;
        return new ClockSetting(now, ahead.toNanos(), Math.round(gain * (1 << GAIN_BITS)));
    }

    /** What it shows at a time of the machine. */
    long shows(long machine) {
        return machine + ahead + ((machine - since) * gain >> GAIN_BITS);
    }
}
