package hunt.simulated;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import hunt.clusters.Findings;
import hunt.clusters.Occurrence;
import hunt.finding.Signature;
import hunt.lifecycle.HuntState;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.runs.RunReport;
import hunt.shrinking.FailedRun;
import hunt.shrinking.Reproduction;
import hunt.shrinking.SeededTrials;
import hunt.simulated.site.HuntedCase;
import hunt.simulated.site.Replays;
import hunt.simulated.site.SavedRun;
import hunt.steps.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import kit.Case;
import kit.Finding;
import org.apache.commons.lang3.StringUtils;
import simulation.machine.RunInputs;

/** Passes the findings of simulated runs on to the hunt, keeps the best run of each, and confirms that it is exact. */
final class SavedRuns {
    private static final int MAX_REPEATS = 8;

    final SyncCauses syncCauses;

    private final Case c;
    private final HuntState hunt;
    private final Findings all;
    private final RunPool pool;

    /** The saved run of each unknown finding, by the name of the run that first had it. */
    private final Map<String, Run> savedRuns = new LinkedHashMap<>();

    /** Each run with a new finding, and each that a shrink has saved. */
    private final Map<String, Run> runsByName = new HashMap<>();

    /** Some later runs of each unknown finding without a named cause, by its title. */
    private final ListMultimap<String, FailedRun> repeats = ArrayListMultimap.create();

    /** The titles that findings had before their causes were named. */
    private final Set<String> diagnosedTitles = ConcurrentHashMap.newKeySet();

    private final Set<String> confirmedRuns = new HashSet<>();

    /** A run with a new finding must keep its files. */
    record Added(Run run, boolean isNews) {}

    SavedRuns(HuntState hunt, RunPool pool) {
        this.hunt = hunt;
        this.pool = pool;
        c = hunt.c;
        all = hunt.findings;
        syncCauses = new SyncCauses(hunt, pool);
        hunt.cases.scriptUnderProbes = name -> Optional.ofNullable(runsByName.get(name))
                .map(Run::report)
                .filter(RunReport::probed)
                .map(report -> Script.ofLines(report.steps()));
    }

    /** Whether it has a finding that no earlier run had, or that still lacks a case. */
    boolean isNews(Run run) {
        return all.isNews(run.findings());
    }

    /** Names the causes of its failures, and makes its checks count for the case. Other runs may stand in for it. */
    List<Added> add(Run run) {
        List<Added> added = new ArrayList<>();
        for (Run diagnosed : syncCauses.diagnose(run)) added.add(new Added(diagnosed, addDiagnosed(diagnosed)));
        if (!added.getFirst().run.findings().equals(run.findings()))
            run.findings().forEach(it -> diagnosedTitles.add(Signature.title(it)));
        return added;
    }

    private boolean addDiagnosed(Run run) {
        run.report().tally().addTo(c);
        List<Findings.Group> before = all.unknown();
        if (isNews(run)) runsByName.put(run.name(), run);
        else keepRepeat(run);
        boolean isNew = all.add(run.findings(), finding -> occurrenceOf(finding, run), run.name(), true);
        if (all.unknown().equals(before)) return isNew;
        savedRuns.put(run.name(), run);
        all.unknown().stream().filter(group -> !before.contains(group)).forEach(this::mergeByCause);
        return true;
    }

    private void keepRepeat(Run run) {
        run.occurrences().stream().limit(1).forEach(first -> {
            List<FailedRun> kept = repeats.get(Signature.title(first.finding()));
            if (first.finding().symptom().calls().isEmpty() && kept.size() < MAX_REPEATS)
                kept.add(new FailedRun(run, first));
        });
    }

    private void mergeByCause(Findings.Group added) {
        String cause = added.first().symptom().calls();
        all.replayable().stream()
                .filter(group ->
                        !cause.isEmpty() && group.first().symptom().calls().equals(cause))
                .findFirst()
                .filter(first -> !first.equals(added))
                .ifPresent(first -> hunt.cases.merge(added, first));
    }

    private static Optional<Occurrence> occurrenceOf(Finding finding, Run run) {
        return run.occurrences().stream()
                .filter(it -> Signature.title(it.finding()).equals(Signature.title(finding)))
                .findFirst();
    }

    /** Connects the trials of a finding to the hunt. */
    SeededTrials.Host hostOf(Findings.Group group) {
        return new SeededTrials.Host() {
            @Override
            public long elapsedMs() {
                return c.elapsedMs();
            }

            @Override
            public boolean isNews(Run run) {
                return SavedRuns.this.isNews(run)
                        && !run.findings().stream().map(Signature::title).allMatch(diagnosedTitles::contains);
            }

            @Override
            public void add(Run run) {
                for (Added added : SavedRuns.this.add(run)) if (!added.isNews) pool.discard(added.run);
            }

            @Override
            public List<String> addedSyncs() {
                return syncCauses.syncsExcept(group.first().symptom().calls());
            }

            @Override
            public List<FailedRun> repeats() {
                return repeats.get(group.title());
            }

            @Override
            public void addSecondCause(FailedRun failed, String difference) {
                Finding first = failed.occurrence().finding();
                String anomaly = StringUtils.defaultIfEmpty(first.symptom().anomaly(), "the same failure");
                Finding second = first.withCause(anomaly + ", " + difference, false);
                Run run = failed.run()
                        .withFindings(it -> Signature.title(it).equals(Signature.title(first)) ? second : it);
                runsByName.put(run.name(), run);
                savedRuns.put(run.name(), run);
                all.add(List.of(second), finding -> occurrenceOf(finding, run), run.name(), true);
            }

            @Override
            public void progress(String text) {
                c.progress(text);
                c.trail().note("shrink: " + text);
            }

            @Override
            public FailedRun first() {
                return new FailedRun(
                        runsByName.get(group.cluster()), group.occurrence().orElseThrow());
            }

            @Override
            public void save(Run run, Reproduction reproduction) {
                runsByName.put(run.name(), run);
                savedRuns.put(group.cluster(), run);
                hunt.cases.save(group, reproduction);
                Finding shown = reproduction.occurrence().finding();
                if (!c.unexpected().contains(shown.check())) c.adopt(shown);
            }
        };
    }

    /** The run has repeated a saved one, and needs no further replay. */
    void markExact(Run run) {
        confirmedRuns.add(run.name());
        Path file = SavedRun.fileIn(c.workspace().caseFolder(), run.name());
        if (Files.exists(file)) SavedRun.markRepeated(file);
    }

    /** Replays each saved run after a new warm-up. A finding stays one if it differs, since the server did fail. */
    void confirm() {
        List<Run> runs = savedRuns.values().stream()
                .filter(run -> !confirmedRuns.contains(run.name()))
                .toList();
        if (runs.isEmpty()) return;
        c.progress("replaying the failure");
        Predicate<Run> keepsFiles = _ -> c.options().keepArtifacts();
        Run warmUp = pool.warmUpAgain(keepsFiles);
        for (Run run : runs) {
            boolean goesOn = run.order().kind() != Order.Kind.WARM_UP
                    && warmUp.report().problem().isEmpty();
            Run second = goesOn ? RunPool.await(pool.submit(run.order(), keepsFiles)) : warmUp;
            if (second.trace().equals(run.trace())) markExact(run);
            c.announce(run.name() + ", trace " + run.trace() + ", is " + exactness(run, second));
        }
    }

    private String exactness(Run first, Run second) {
        if (second.trace().equals(first.trace())) return "exact: a second run had the same trace";
        Path folder = c.workspace().caseFolder();
        return second.report()
                .problem()
                .map(problem -> "not known to be exact: " + problem.reason())
                .orElseGet(() -> "not exact: a second run had trace " + second.trace()
                        + changedInputs(SavedRun.fileIn(folder, first.name()))
                        + Replays.difference(
                                HuntedCase.callLog(folder, first.name()), HuntedCase.callLog(folder, second.name())));
    }

    /** An installation or a build beside the hunt is the usual reason. */
    private static String changedInputs(Path savedRun) {
        if (Files.notExists(savedRun)) return "";
        RunInputs inputs = SavedRun.read(savedRun).inputs();
        List<String> changes = inputs.current().differences(inputs);
        return changes.isEmpty()
                ? ""
                : "; since the first run, " + StringUtils.abbreviate(String.join(", ", changes), 400);
    }

    void announceReplays() {
        savedRuns.values().forEach(run -> c.announce("replay: " + replayCommand(run)));
    }

    String replayCommand(Run run) {
        return SavedRun.replayCommand(SavedRun.fileIn(c.workspace().caseFolder(), run.name()));
    }
}
