package nemesis.kinds;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import search.ScheduleStep;

/**
 * Undoes a fault that strikes some time after its step, and shows its progress until then.
 *
 * @param point once it has struck, the function or the crash point that a replay has to name
 * @param place once it has struck, the node and the place, for a reader
 */
public record ArmedFault(
        BooleanSupplier hasStruck, Supplier<Optional<String>> point, Supplier<Optional<String>> place, Runnable undo)
        implements Runnable {
    /** The position of the function or the crash point among the arguments of a step. */
    static final int POINT = 1;

    /** The same step at another function or crash point. */
    public static ScheduleStep withPoint(ScheduleStep step, String point) {
        List<String> arguments = new ArrayList<>(step.arguments());
        arguments.set(POINT, point);
        return new ScheduleStep(step.name(), arguments);
    }

    @Override
    public void run() {
        undo.run();
    }
}
