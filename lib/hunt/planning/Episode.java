package hunt.planning;

import hunt.steps.StepSyntax;
import java.util.List;
import search.ScheduleStep;

/** The steps that provoke one situation. */
record Episode(Situation situation, List<ScheduleStep> steps) {
    long faults() {
        return steps.stream().filter(StepSyntax::isFault).count();
    }
}
