package hunt.planning;

import fault.kinds.Trait;
import java.util.List;
import search.Dice;

/**
 * The manner in which the episodes of a round are written.
 *
 * @param waitPercent scales the waits
 * @param writePercent scales the numbers of awaited writes
 * @param eventPercent the chance that a fault waits for an event on its node
 * @param threadFaults the faults on threads that accompany the others
 */
public record Style(boolean simulated, int waitPercent, int writePercent, int eventPercent, List<String> threadFaults) {
    static final Style REAL_TIME = new Style(false, 100, 100, 0, List.of());
    /** For a simulation, until a round has drawn its own. */
    static final Style PLAIN = new Style(true, 100, 30, 0, List.of());

    private static final List<Integer> WAIT_PERCENTS = List.of(20, 50, 50, 100);
    private static final List<Integer> WRITE_PERCENTS = List.of(15, 15, 30, 30, 60);
    private static final List<Integer> EVENT_PERCENTS = List.of(0, 30, 60, 90);
    private static final int THREADS_PERCENT = 80;
    private static final int THREAD_FAULT_PERCENT = 60;

    /** Only a simulation has the precision for another tempo, and for aiming at events. */
    static Style draw(Dice dice, Scene scene) {
        if (!scene.style().simulated) return REAL_TIME;
        boolean threads = dice.chance(THREADS_PERCENT);
        return new Style(
                true,
                dice.oneOf(WAIT_PERCENTS),
                dice.oneOf(WRITE_PERCENTS),
                dice.oneOf(EVENT_PERCENTS),
                scene.faults(Trait.ON_THREADS).stream()
                        .filter(_ -> threads && dice.chance(THREAD_FAULT_PERCENT))
                        .toList());
    }
}
