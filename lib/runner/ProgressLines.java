package runner;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import kit.Unchecked;

/** Without a terminal, a line at regular times tells how far a run of several cases is. */
final class ProgressLines implements RunListener {
    private final Consumer<String> out;
    private final Duration period;
    private final Thread clock =
            Thread.ofPlatform().daemon().name("progress").unstarted(() -> Unchecked.await(this::tick));
    private final Set<Turn> running = new LinkedHashSet<>();
    private int ended;
    private int failed;
    private int perRound;
    private int round = 1;

    ProgressLines(Consumer<String> out, Duration period) {
        this.out = out;
        this.period = period;
    }

    @Override
    public synchronized void runBegins(RunResult nothingYet, List<CaseFile> selected) {
        perRound = selected.size();
        if (perRound > 1) clock.start();
    }

    @Override
    public synchronized void caseBegins(Turn turn) {
        running.add(turn);
        round = Math.max(round, turn.round());
    }

    @Override
    public synchronized void caseEnded(CaseOutcome outcome, RunResult soFar) {
        running.remove(outcome.turn());
        ended++;
        if (!outcome.good()) failed++;
    }

    @Override
    public synchronized void runEnded(RunResult result) {
        clock.interrupt();
    }

    private void tick() throws InterruptedException {
        for (long periods = 1; ; periods++) {
            Thread.sleep(period);
            print(period.multipliedBy(periods));
        }
    }

    private synchronized void print(Duration elapsed) {
        if (clock.isInterrupted()) return;
        List<String> ids = running.stream().map(Turn::id).toList();
        out.accept("After " + elapsed.toMinutes() + " min: " + ended + " of " + round * perRound + " cases have ended, "
                + failed + " failed" + (ids.isEmpty() ? "" : "; running " + String.join(", ", ids)));
    }
}
