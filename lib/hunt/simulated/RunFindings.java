package hunt.simulated;

import hunt.clusters.Findings;
import hunt.clusters.Occurrence;
import hunt.corpus.HuntMemory;
import hunt.finding.Signature;
import hunt.finding.WithoutProbes;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.shrinking.FoundCase;
import hunt.shrinking.ProbeControl;
import hunt.shrinking.Reproduction;
import hunt.simulated.site.HuntedCase;
import hunt.simulated.site.Replays;
import hunt.simulated.site.SavedRun;
import hunt.steps.DiskSetting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import kit.Case;
import kit.Finding;

/** Prints, saves, shrinks and confirms the findings of simulated runs. */
final class RunFindings {
    final Findings all;
    private final Case c;
    private final RunPool pool;
    private final HuntMemory memory;

    /** The saved run of each unknown finding, by the name of the run that first had it. */
    private final Map<String, Run> savedRuns = new LinkedHashMap<>();

    private final Set<String> confirmedRuns = new HashSet<>();
    /** The result of the control without probes, by the name of the run that first had the finding. */
    private final Map<String, WithoutProbes> controls = new HashMap<>();

    RunFindings(Case c, RunPool pool, HuntMemory memory, LongSupplier huntedMs) {
        this.c = c;
        this.pool = pool;
        this.memory = memory;
        all = new Findings(c, huntedMs, this::saveAsCase);
    }

    /** Whether it has a finding that no earlier run had, or that still lacks a case. */
    boolean isNews(Run run) {
        return all.isNews(run.findings());
    }

    /** Makes its checks count for the case. Returns whether any finding is new, for which its files must be kept. */
    boolean add(Run run) {
        run.report().tally().addTo(c);
        List<Findings.Group> before = all.unknown();
        boolean isNew = all.add(run.findings(), finding -> occurrenceOf(finding, run), run.name(), true);
        if (all.unknown().equals(before)) return isNew;
        savedRuns.put(run.name(), run);
        controls.put(run.name(), run.report().probed() ? WithoutProbes.UNDECIDED : WithoutProbes.NOT_NEEDED);
        run.occurrences().stream()
                .map(Occurrence::script)
                .findFirst()
                .filter(DiskSetting::losesPower)
                .ifPresent(script -> c.announce(DiskSetting.ext4Verdict(script)));
        return true;
    }

    private static Optional<Occurrence> occurrenceOf(Finding finding, Run run) {
        return run.occurrences().stream()
                .filter(it -> Signature.title(it.finding()).equals(Signature.title(finding)))
                .findFirst();
    }

    boolean exist() {
        return !all.unknown().isEmpty();
    }

    private void saveAsCase(Findings.Group group) {
        group.occurrence().map(Reproduction::of).ifPresent(foundCase(group, WithoutProbes.NOT_NEEDED)::write);
    }

    /** The run replaces the one that was saved for this finding. */
    void save(Findings.Group group, Run run, Reproduction reproduction, WithoutProbes withoutProbes) {
        foundCase(group, withoutProbes).write(reproduction);
        savedRuns.put(group.cluster(), run);
        controls.put(group.cluster(), withoutProbes);
        Finding shown = reproduction.occurrence().finding();
        if (!c.unexpected().contains(shown.check())) c.adopt(shown);
    }

    /** The findings of one run share their control. */
    void doubtUnconfirmed() {
        ProbeControl.conclude(
                c,
                all,
                group -> ProbeControl.isCrashOrError(group.first())
                        && controls.getOrDefault(group.cluster(), WithoutProbes.NOT_NEEDED)
                                .isUnconfirmed());
    }

    FoundCase foundCase(Findings.Group group, WithoutProbes withoutProbes) {
        int number = all.replayable().indexOf(group) + 1;
        return new FoundCase(c, group, number, memory, c.header().id(), withoutProbes);
    }

    /** The budget is for all findings. */
    void shrink(Duration budget) {
        List<Findings.Group> groups = all.replayable();
        for (Findings.Group group : groups) {
            var examination = new Examination(c, this, group, savedRuns.get(group.cluster()));
            try {
                examination.run(pool, budget.dividedBy(groups.size()));
            } finally {
                c.announce((all.replayable().size() > 1 ? group.title() + ": " : "") + examination.announcement());
            }
        }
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
                        + Replays.difference(
                                HuntedCase.callLog(folder, first.name()), HuntedCase.callLog(folder, second.name())));
    }

    void announceReplays() {
        savedRuns.values().forEach(run -> c.announce("replay: " + replayCommand(run)));
    }

    String replayCommand(Run run) {
        return SavedRun.replayCommand(SavedRun.fileIn(c.workspace().caseFolder(), run.name()));
    }
}
