package probe;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** Surveys which functions run now, and adds one after the other until one is hit. */
final class RunningFunctionDraw implements FunctionDraw {
    private static final Duration SURVEY = Duration.ofMillis(100);
    private static final Duration TRIAL = Duration.ofMillis(30);
    /** For rare functions, which a frequent one would otherwise always beat. */
    private static final Duration HEAD_START = Duration.ofMillis(600);

    private static final int TRIALS_PER_SURVEY = 6;

    private final NodeProbe probe;
    private final FunctionStatistics statistics;
    private final Deque<String> candidates = new ArrayDeque<>();
    private boolean surveying;
    private long dueNanos = System.nanoTime();

    RunningFunctionDraw(NodeProbe probe, FunctionStatistics statistics) {
        this.probe = probe;
        this.statistics = statistics;
        List<String> rare = statistics.someRare(statistics.leastTriedFirst(probe.reached()));
        rare.forEach(probe::add);
        if (!rare.isEmpty()) dueNanos += HEAD_START.toNanos();
    }

    @Override
    public void advance() {
        if (System.nanoTime() - dueNanos < 0) return;
        if (surveying) endSurvey();
        surveying = candidates.isEmpty();
        if (surveying) beginSurvey();
        else probe.add(candidates.pop());
        dueNanos = System.nanoTime() + (surveying ? SURVEY : TRIAL).toNanos();
    }

    private void beginSurvey() {
        probe.watch(statistics.leastTriedFirst(probe.reached()));
    }

    private void endSurvey() {
        Set<String> running = probe.calledSinceWatch();
        statistics.surveyed(running);
        statistics.bestFirst(running, probe::isOfProject).stream()
                .limit(TRIALS_PER_SURVEY)
                .forEach(candidates::add);
    }
}
