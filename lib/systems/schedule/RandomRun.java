package systems.schedule;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import search.Trial;
import systems.quorum.Breakable;

/** One schedule on its way through a fresh cluster. */
public final class RandomRun {
    private final Trial trial;
    final Schedule schedule;

    RandomRun(Trial trial) {
        this.trial = trial;
        schedule = Schedule.of(trial.schedule());
    }

    /** For its cluster. */
    public String name() { return trial.name(); }

    public int nodes() { return schedule.nodes(); }

    /** Of its schedule; whatever else differs from run to run should follow from it, so that a schedule tells all. */
    public long seed() { return schedule.seed(); }

    /** Takes step after step. A node that was started answers once it belongs to those that serve. @param judge told after each step how the cluster stands */
    public void follow(Breakable cluster, Consumer<Standing> judge) { follow(cluster, (ask, now) -> ask.on(cluster), judge); }

    /**
     * Takes step after step of a {@link Vocabulary}.
     *
     * @param cluster null for a server to which nothing happens
     * @param asked sends a request, and judges the answer by how the cluster stands
     */
    public void follow(Breakable cluster, BiConsumer<Step.Ask, Standing> asked) { follow(cluster, asked, now -> {}); }

    private void follow(Breakable cluster, BiConsumer<Step.Ask, Standing> asked, Consumer<Standing> judge) {
        var standing = new Standing(schedule.nodes());
        for (Step step : schedule.steps()) {
            trial.stepBegins();
            if (step instanceof Step.Ask ask) {
                asked.accept(ask, standing);
                continue;
            }
            step.on(cluster);
            standing.take(step);
            cluster.waitForAnswers(standing.serving());
            judge.accept(standing);
        }
    }
}
