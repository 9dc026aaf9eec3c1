package systems.fetchbox;

import deploy.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import kit.Case;
import nemesis.PendingSteps;
import search.FaultSchedule;
import search.ScheduleStep;
import search.Search;
import search.Trial;

/** Kills the parts of a pipeline at moments that the seed decides. Each part has its turn before any has a second. */
public final class RandomKills {
    private static final int LATEST_MS = 1500;
    private static final int LONGEST_MS = 1000;

    private final Case c;
    private final PendingSteps pending;

    private RandomKills(Case c, Pipeline box, int count, Trial trial) {
        this.c = c;
        Deployment deployment = box.deployment();
        FaultSchedule schedule = trial.scheduleOrDraw(() -> draw(c, deployment, count));
        pending = new PendingSteps(c, deployment, trial);
        c.note(count() + " kills, hash " + schedule.hash());
    }

    /** So many kills of API, workers, log and store. */
    public static RandomKills drawn(Case c, Pipeline box, int count) {
        return new RandomKills(c, box, count, new Trial("run", c.seed(), Optional.empty()));
    }

    /** As {@link #drawn}, with replay and shrinking: the body gets a fresh pipeline, and draws its kills. */
    public static void search(
            Case c, Supplier<Pipeline> start, int count, BiConsumer<Pipeline, Supplier<RandomKills>> body) {
        var first = new Trial("run", c.seed(), FaultSchedule.replayed(c));
        var search = new Search(c, PendingSteps.RULES);
        boolean passed = search.run("random kills, seed " + first.seed(), first, trial -> {
            try (Pipeline box = start.get()) {
                body.accept(box, () -> new RandomKills(c, box, count, trial));
            }
        });
        if (passed) search.conclude();
    }

    private static FaultSchedule draw(Case c, Deployment deployment, int count) {
        SplittableRandom random = c.random().split();
        List<ScheduleStep> steps = new ArrayList<>();
        List<Integer> turns = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (turns.isEmpty()) turns.addAll(deployment.ids());
            int part = turns.remove(/* index */ random.nextInt(turns.size()));
            steps.add(ScheduleStep.waiting(random.nextInt(LATEST_MS)));
            steps.add(ScheduleStep.of("kill", part));
            steps.add(ScheduleStep.waiting(random.nextInt(LONGEST_MS)));
            steps.add(ScheduleStep.of("restart", part));
        }
        return PendingSteps.RULES.withoutIdleSteps(
                new FaultSchedule(c.seed(), deployment.ids().size(), steps));
    }

    /** The kills that are left. */
    public int count() {
        return pending.remainingFaults();
    }

    /** Kills the next part at its moment, and returns when it serves again. */
    public void next() {
        pending.runNextFault().lastMiss().ifPresent(c::untested);
    }
}
