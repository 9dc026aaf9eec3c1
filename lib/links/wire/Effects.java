package links.wire;

/**
 * How a {@link Wire} carries what one side of its connections sends.
 *
 * @param delayMs how much later bytes arrive, in their order
 * @param jitterMs up to so much more or less than that, by chance
 * @param rateKBps kilobytes of 1000 bytes a second that a connection carries at most
 * @param mostBytes that a connection carries; the next one resets it
 * @param silent whether bytes are dropped; connections end when it is taken back, as they miss some
 * @param idleMs after which without a byte a connection ends
 */
public record Effects(long delayMs, long jitterMs, long rateKBps, long mostBytes, boolean silent, int idleMs) {
    static final int NEVER = Integer.MAX_VALUE;
    private static final long ANY = Long.MAX_VALUE;
    public static final Effects NONE = delay(0, 0);

    public static Effects delay(long delayMs, long jitterMs) {
        return new Effects(delayMs, jitterMs, ANY, ANY, false, NEVER);
    }

    /** @param rateKBps 0 for no limit */
    public static Effects rate(long rateKBps) {
        return new Effects(0, 0, rateKBps > 0 ? rateKBps : ANY, ANY, false, NEVER);
    }

    /** @param mostBytes 0 for a reset as soon as a byte comes */
    public static Effects cutAfter(long mostBytes) {
        return new Effects(0, 0, ANY, mostBytes, false, NEVER);
    }

    /** @param idleMs 0 for connections that stay open */
    public static Effects silence(int idleMs) {
        return new Effects(0, 0, ANY, ANY, true, idleMs > 0 ? idleMs : NEVER);
    }

    /** Both at once: delays add up, and of two limits the lower one counts. */
    public Effects and(Effects other) {
        return new Effects(
                delayMs + other.delayMs,
                jitterMs + other.jitterMs,
                Math.min(rateKBps, other.rateKBps),
                Math.min(mostBytes, other.mostBytes),
                silent || other.silent,
                Math.min(idleMs, other.idleMs));
    }
}
