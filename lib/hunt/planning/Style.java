package hunt.planning;

import java.util.List;

/**
 * The manner in which the episodes of a round are written.
 *
 * @param waitPercent scales the waits
 * @param writePercent scales the numbers of awaited writes
 * @param eventPercent the chance that a fault waits for an event on its node
 * @param glitches the most {@link Glitches} in one wait
 * @param lagPercent the chance that a follower lags when a fault strikes
 * @param threadFaults the faults on threads that accompany the others
 */
public record Style(
        boolean simulated,
        int waitPercent,
        int writePercent,
        int eventPercent,
        int glitches,
        int lagPercent,
        List<String> threadFaults) {
    static final Style REAL_TIME = new Style(false, 100, 100, 0, 0, 0, List.of());
    /** For a simulation, until a round has drawn its own. */
    static final Style PLAIN = new Style(true, 100, 30, 0, 0, 0, List.of());
}
