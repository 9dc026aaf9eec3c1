package search;

/** Tells the shrinker which schedules a search can run. */
@FunctionalInterface
public interface ScheduleRules {
    /** The schedule without the steps that do nothing where they stand, such as the restart of a running node. */
    FaultSchedule withoutIdleSteps(FaultSchedule schedule);

    /** Whether the schedule may be tried on a smaller cluster of this size. */
    default boolean allowsSize(int nodes) {
        return false;
    }
}
