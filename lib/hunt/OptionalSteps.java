package hunt;

import search.ScheduleStep;

/** A step such as {@code optional cut leader} is taken like any other, but a replay may pass although it missed. */
final class OptionalSteps {
    private static final String PREFIX = "optional";

    private OptionalSteps() {}

    static boolean isOptional(ScheduleStep step) {
        return step.name().equals(PREFIX) && !step.arguments().isEmpty();
    }

    static ScheduleStep wrap(ScheduleStep step) {
        return ScheduleStep.parse(PREFIX + " " + step);
    }

    static ScheduleStep unwrap(ScheduleStep step) {
        return isOptional(step) ? ScheduleStep.parse(String.join(" ", step.arguments())) : step;
    }
}
