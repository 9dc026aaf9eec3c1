package links.wire;

import java.util.HashMap;
import java.util.Map;

/**
 * How a {@link Wire} carries what one side of its connections sends.
 *
 * @param delayMs how much later bytes arrive, in their order
 * @param jitterMs up to so much more or less than that, by chance
 * @param rateKBps kilobytes of 1000 bytes a second that a connection carries at most
 * @param dataLimits the bytes after which a connection is closed, by a key for each limit
 * @param resets whether the next byte resets a connection
 * @param silent whether bytes are dropped; connections end when it is taken back, as they miss some
 * @param idleMs after which without a byte a connection ends
 */
public record Effects(
        long delayMs,
        long jitterMs,
        long rateKBps,
        Map<Object, Long> dataLimits,
        boolean resets,
        boolean silent,
        int idleMs) {
    static final int NEVER = Integer.MAX_VALUE;
    private static final long ANY = Long.MAX_VALUE;
    public static final Effects NONE = delay(0, 0);

    public static Effects delay(long delayMs, long jitterMs) {
        return new Effects(delayMs, jitterMs, ANY, Map.of(), false, false, NEVER);
    }

    /** @param rateKBps 0 for no limit */
    public static Effects rate(long rateKBps) {
        return new Effects(0, 0, rateKBps > 0 ? rateKBps : ANY, Map.of(), false, false, NEVER);
    }

    /** Each connection counts its bytes from when it first meets the key. */
    public static Effects dataLimit(Object key, long bytes) {
        return new Effects(0, 0, ANY, Map.of(key, bytes), false, false, NEVER);
    }

    public static Effects reset() {
        return new Effects(0, 0, ANY, Map.of(), true, false, NEVER);
    }

    /** @param idleMs 0 for connections that stay open */
    public static Effects silence(int idleMs) {
        return new Effects(0, 0, ANY, Map.of(), false, true, idleMs > 0 ? idleMs : NEVER);
    }

    /** Both at once: delays add up, and of two limits the lower one counts. */
    public Effects and(Effects other) {
        Map<Object, Long> allLimits = new HashMap<>(dataLimits);
        allLimits.putAll(other.dataLimits);
        return new Effects(
                delayMs + other.delayMs,
                jitterMs + other.jitterMs,
                Math.min(rateKBps, other.rateKBps),
                allLimits,
                resets || other.resets,
                silent || other.silent,
                Math.min(idleMs, other.idleMs));
    }
}
