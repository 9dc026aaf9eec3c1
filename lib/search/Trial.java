package search;

import java.util.ArrayList;
import java.util.List;

/** One run of a {@link Search}, on a fresh cluster. */
public final class Trial {
    private final String name;
    private final List<Long> stepNanos = new ArrayList<>();
    private final FaultSchedule schedule;

    public Trial(String name, FaultSchedule schedule) {
        this.name = name;
        this.schedule = schedule;
    }

    /** Differs from trial to trial. */
    public String name() {
        return name;
    }

    public FaultSchedule schedule() {
        return schedule;
    }

    /** Records the time at which the next step begins. */
    public void stepBegins() {
        stepNanos.add(System.nanoTime());
    }

    List<Long> observedMs() {
        return stepNanos.stream()
                .map(at -> (at - stepNanos.getFirst()) / 1_000_000)
                .toList();
    }

    /** The steps of its schedule that have not begun. */
    List<ScheduleStep> remainingSteps() {
        return schedule.steps().stream().skip(stepNanos.size()).toList();
    }
}
