package probe;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** Draws the function of a breakpoint: it surveys which ones run now, and adds one after the other until one is hit. */
final class FunctionDraw {
    private static final Duration SURVEY = Duration.ofMillis(100);
    private static final Duration TRIAL = Duration.ofMillis(30);
    private static final int TRIALS_PER_SURVEY = 6;

    private final NodeProbe probe;
    private final FunctionStatistics statistics;
    private final Set<String> reached;
    private final Deque<String> candidates = new ArrayDeque<>();
    private boolean surveying;
    private long dueNanos = System.nanoTime();

    FunctionDraw(NodeProbe probe, FunctionStatistics statistics, Set<String> reached) {
        this.probe = probe;
        this.statistics = statistics;
        this.reached = reached;
    }

    void advance() {
        if (System.nanoTime() - dueNanos < 0) return;
        if (surveying) endSurvey();
        surveying = candidates.isEmpty();
        if (surveying) beginSurvey();
        else probe.add(candidates.pop());
        dueNanos = System.nanoTime() + (surveying ? SURVEY : TRIAL).toNanos();
    }

    private void beginSurvey() {
        List<String> known = statistics.leastTriedFirst(reached);
        probe.watch(known);
        statistics.someRare(known).forEach(probe::add);
    }

    private void endSurvey() {
        Set<String> running = probe.calledSinceWatch();
        statistics.surveyed(running);
        statistics.leastTriedFirst(running).stream().limit(TRIALS_PER_SURVEY).forEach(candidates::add);
    }
}
