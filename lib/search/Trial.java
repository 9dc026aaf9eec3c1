package search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One run of a {@link Search}, on a fresh cluster. */
public final class Trial {
    private final String name;
    private final long seed;
    private final List<Long> stepNanos = new ArrayList<>();
    private Optional<FaultSchedule> schedule;

    /** @param schedule empty if it is drawn once the cluster is there */
    public Trial(String name, long seed, Optional<FaultSchedule> schedule) {
        this.name = name;
        this.seed = schedule.map(FaultSchedule::seed).orElse(seed);
        this.schedule = schedule;
    }

    public Trial(String name, FaultSchedule schedule) {
        this(name, schedule.seed(), Optional.of(schedule));
    }

    /** Differs from trial to trial. */
    public String name() {
        return name;
    }

    public long seed() {
        return seed;
    }

    /** Its schedule, if it was given or has been drawn. */
    public Optional<FaultSchedule> schedule() {
        return schedule;
    }

    public FaultSchedule scheduleOrDraw(Supplier<FaultSchedule> drawing) {
        if (schedule.isEmpty()) schedule = Optional.of(drawing.get());
        return schedule.orElseThrow();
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
        return schedule.stream()
                .flatMap(it -> it.steps().stream())
                .skip(stepNanos.size())
                .toList();
    }
}
