package systems.fetchbox;

import deploy.Deployment;
import fault.BreakableNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import kit.Case;
import kit.Unchecked;
import kit.UsageError;
import search.FaultSchedule;
import search.ScheduleStep;

/** Kills the parts of a pipeline at moments that the seed decides. Each part has its turn before any has a second. */
public final class RandomKills {
    private static final int LATEST_MS = 1500;
    private static final int LONGEST_MS = 1000;
    private static final String KILL = "kill";
    private static final String RESTART = "restart";

    private final Case c;
    private final Deployment deployment;
    private final Deque<ScheduleStep> pending;

    private RandomKills(Case c, Deployment deployment, FaultSchedule schedule) {
        this.c = c;
        this.deployment = deployment;
        pending = new ArrayDeque<>(schedule.steps());
    }

    /** So many kills of API, workers, log and store, or those of {@code --schedule}. */
    public static RandomKills drawn(Case c, Pipeline box, int count) {
        Deployment deployment = box.deployment();
        FaultSchedule schedule = FaultSchedule.replayed(c).orElseGet(() -> draw(c, deployment, count));
        requireFit(schedule, deployment);
        var kills = new RandomKills(c, deployment, schedule);
        c.note(kills.count() + " kills, saved as " + schedule.store(c, List.of()));
        return kills;
    }

    private static FaultSchedule draw(Case c, Deployment deployment, int count) {
        SplittableRandom random = c.random().split();
        List<ScheduleStep> steps = new ArrayList<>();
        List<Integer> turns = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (turns.isEmpty()) turns.addAll(deployment.ids());
            int part = turns.remove(/* index */ random.nextInt(turns.size()));
            steps.add(ScheduleStep.waiting(random.nextInt(LATEST_MS)));
            steps.add(ScheduleStep.of(KILL, part));
            steps.add(ScheduleStep.waiting(random.nextInt(LONGEST_MS)));
            steps.add(ScheduleStep.of(RESTART, part));
        }
        return new FaultSchedule(c.seed(), deployment.ids().size(), steps);
    }

    private static void requireFit(FaultSchedule schedule, Deployment deployment) {
        if (schedule.nodes() != deployment.ids().size())
            throw new UsageError("the schedule is for " + schedule.nodes() + " parts, and this pipeline has "
                    + deployment.ids().size());
        for (ScheduleStep step : schedule.steps()) {
            boolean namesPart = step.arguments().size() == 1 && deployment.ids().contains(step.number(0));
            if (!step.isWait() && !(namesPart && List.of(KILL, RESTART).contains(step.name())))
                throw new UsageError("'" + step + "' is no wait, and no kill or restart of a part");
        }
    }

    /** The kills that are left. */
    public int count() {
        return (int) pending.stream().filter(step -> step.name().equals(KILL)).count();
    }

    /** Kills the next part at its moment, and returns when it serves again. */
    public void next() {
        while (!pending.getFirst().name().equals(KILL)) pass(pending.pop());
        BreakableNode part = deployment.node(pending.pop().number(0));
        part.kill();
        part.missOfLastEnd().ifPresent(c::untested);
        while (!pending.isEmpty() && pending.getFirst().isWait()) pass(pending.pop());
        part.restart();
    }

    private static void pass(ScheduleStep step) {
        if (step.isWait()) Unchecked.run(() -> Thread.sleep(step.number(0)));
    }
}
