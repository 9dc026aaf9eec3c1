package hunt.execution;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import search.ScheduleStep;

/**
 * The steps of a round, in parts whose ends are reported.
 *
 * @param onStart runs after the warm-up, before the first step
 */
public record RoundPlan(List<List<ScheduleStep>> parts, Runnable onStart, Listener listener) {
    @FunctionalInterface
    public interface Listener {
        /** Returns whether the round goes on. */
        boolean partEnded(Trace trace);
    }

    public static RoundPlan of(List<ScheduleStep> steps) {
        return new RoundPlan(List.of(steps), () -> {}, _ -> true);
    }

    /** The round also ends once its parts have taken this time. */
    public RoundPlan lasting(long limitMs) {
        var spentMs = new AtomicLong();
        return new RoundPlan(
                parts, onStart, trace -> listener.partEnded(trace) && spentMs.addAndGet(trace.elapsedMs()) < limitMs);
    }

    /** The round also ends after the first part after which the condition is false. */
    public RoundPlan onlyWhile(BooleanSupplier condition) {
        return new RoundPlan(parts, onStart, trace -> listener.partEnded(trace) && condition.getAsBoolean());
    }
}
