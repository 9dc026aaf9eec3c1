package load;

/** How many calls the generator's garbage collector delayed, and for how long. HTTP requests have that in their lag. */
final class GcDelays {
    private long longestMs;
    private long calls;

    /**
     * The collector's time up to the end of one call.
     *
     * @param correctedMs since its thread was last on schedule
     * @param serviceMs since it was sent
     */
    record OfCall(long correctedMs, long serviceMs) {}

    void add(long delayMs) {
        longestMs = Math.max(longestMs, delayMs);
        if (delayMs > 0) calls++;
    }

    void add(GcDelays other) {
        longestMs = Math.max(longestMs, other.longestMs);
        calls += other.calls;
    }

    long longestMs() {
        return longestMs;
    }

    /** At most this share of so many calls was delayed, from 0 to 1. */
    double shareOf(long count) {
        return Math.min(1, (double) calls / Math.max(1, count));
    }
}
