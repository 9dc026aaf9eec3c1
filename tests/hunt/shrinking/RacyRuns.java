package hunt.shrinking;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.clusters.Occurrence;
import hunt.finding.Edits;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.runs.RunLog;
import hunt.runs.RunReport;
import hunt.runs.Runs;
import hunt.steps.Script;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import kit.CaseTally;
import kit.Finding;
import kit.Result;
import kit.Symptom;
import kit.text.Json;
import search.ScheduleStep;

/** A model of simulated runs: a pause right after a cut loses data under some seeds. A run takes one millisecond. */
final class RacyRuns implements Runs, SeededTrials.Host {
    static final Finding LOSS =
            new Finding("999/data.is-kept", Symptom.NONE, new Result.Failure("", List.of(), "", ""), false);

    private static final List<ScheduleStep> RACE = List.of(ScheduleStep.of("cut", 1), ScheduleStep.of("pause", 2));
    private static final int STEP_MS = 100;
    private static final int RACE_AFTER_MS = 37;

    final Set<String> kept = new HashSet<>();
    final List<FailedRun> repeats = new ArrayList<>();
    final List<String> secondCauses = new ArrayList<>();
    /** Each of these loses data by itself. */
    Set<String> losingFaults = Set.of();
    /** Whether the race depends only on the draws of its step, and not on its time. */
    boolean ignoresTime;

    int interruptedAt = Integer.MAX_VALUE;
    Predicate<List<String>> syncsSuffice = _ -> false;
    Run saved;

    private final int seedsPerFailure;
    private int count;

    RacyRuns(int seedsPerFailure) {
        this.seedsPerFailure = seedsPerFailure;
    }

    Run simulate(Order order) {
        List<ScheduleStep> planned = order.script().body();
        List<ScheduleStep> taken = new ArrayList<>();
        List<RunLog.Step> log = new ArrayList<>();
        boolean hasLost = false;
        for (int number = 0; number < planned.size(); number++) {
            if (order.edits().skips(number)) continue;
            taken.add(planned.get(number));
            long atMs = (long) STEP_MS * taken.size();
            log.add(new RunLog.Step(number, atMs, planned.get(number).toString()));
            var random = new SplittableRandom(seedAt(order, atMs + RACE_AFTER_MS) + (ignoresTime ? number : atMs));
            hasLost |= losingFaults.contains(planned.get(number).name());
            List<ScheduleStep> latest = taken.subList(Math.max(0, taken.size() - RACE.size()), taken.size());
            hasLost |= latest.equals(RACE) && random.nextInt(seedsPerFailure) == 0;
        }
        hasLost &= !syncsSuffice.test(order.edits().addedSyncs());
        List<Occurrence> found = hasLost ? List.of(occurrence(order.script().withOnly(taken))) : List.of();
        List<StoryEvent> details = order.edits().recorded().stream()
                .map(period -> StoryEvent.at(period.fromMs(), List.of(1), StoryEvent.Kind.MESSAGE, "vote"))
                .toList();
        List<RunLog.Activity> activities = new ArrayList<>();
        activities.add(new RunLog.Activity(log.size() * (long) STEP_MS, "n1", "elected", "logs: elected"));
        if (hasLost) activities.add(new RunLog.Activity(log.getLast().atMs(), "n2", "deletes log-#", "deletes log-7"));
        return new Run(
                "run" + count,
                order,
                "trace",
                0,
                0,
                report(found),
                new RunLog(
                        log,
                        List.of(),
                        details,
                        new RunLog.Observations(activities, List.of(), List.of(), List.of()),
                        false),
                List.of());
    }

    private static long seedAt(Order order, long atMs) {
        return order.edits().branches().stream()
                .filter(branch -> branch.atMs() <= atMs)
                .map(Edits.Branch::seed)
                .reduce(order.seed(), (_, later) -> later);
    }

    private static Occurrence occurrence(Script script) {
        int steps = script.body().size();
        var end = StoryEvent.at(STEP_MS * (steps + 1L), List.of(), StoryEvent.Kind.FINDING, "found");
        var story = new Story(List.of(1, 2, 3), "UTC", 0, List.of(end));
        return new Occurrence(LOSS, "c1", script, story, steps - 1, steps - 1, Map.of(), Map.of());
    }

    private static RunReport report(List<Occurrence> found) {
        RunReport empty = RunReport.of(CaseTally.EMPTY, Optional.empty());
        ObjectNode tally = Json.MAPPER.valueToTree(empty.tally());
        if (!found.isEmpty())
            tally.withArray("failures").addObject().put("claim", "MUST").putPOJO("finding", LOSS);
        return new RunReport(
                Json.MAPPER.convertValue(tally, CaseTally.class),
                empty.coverage(),
                empty.learnt(),
                empty.functions(),
                found,
                List.of(),
                empty.hits(),
                false,
                List.of());
    }

    @Override
    public int size() {
        return 2;
    }

    @Override
    public CompletableFuture<Run> submit(Order order, Predicate<Run> keepsFiles) {
        if (++count > interruptedAt) return CompletableFuture.failedFuture(new CancellationException());
        Run run = simulate(order);
        if (keepsFiles.test(run)) kept.add(run.name());
        return CompletableFuture.completedFuture(run);
    }

    @Override
    public void discard(Run run) {
        kept.remove(run.name());
    }

    @Override
    public long elapsedMs() {
        return count;
    }

    @Override
    public boolean isNews(Run run) {
        return false;
    }

    @Override
    public void add(Run run) {}

    @Override
    public void progress(String text) {}

    @Override
    public FailedRun first() {
        return new FailedRun(saved, saved.occurrences().getFirst());
    }

    @Override
    public List<FailedRun> repeats() {
        return repeats;
    }

    @Override
    public void addSecondCause(FailedRun failed, String difference) {
        secondCauses.add(difference);
    }

    @Override
    public void save(Run run, Reproduction reproduction) {
        saved = run;
    }
}
