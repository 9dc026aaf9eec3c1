package hunt.states;

import crash.cause.CallSite;
import crash.cause.Cause;
import crash.cause.CrashFinding;
import crash.report.CrashReport;
import crash.report.FindingFolder;
import crash.report.FindingText;
import crash.search.Recipe;
import crash.state.Violation;
import disk.Image;
import hunt.Counterexamples;
import hunt.clusters.Findings;
import hunt.clusters.Occurrence;
import hunt.finding.Rate;
import hunt.finding.SavedState;
import hunt.finding.Story;
import hunt.shrinking.FoundCases;
import hunt.shrinking.Reproduction;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Case;
import kit.Finding;
import kit.Observation;
import kit.Result;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import search.FaultSchedule;

/** Makes the findings of a hunt from crash states, and saves their files as {@code s1-*}, {@code s2-*} and so on. */
final class StateFindings {
    private final Case c;
    private final Findings findings;
    private final FoundCases cases;
    private final Map<Origin, Findings.Group> firstBySites = new HashMap<>();
    private int saved;

    /** The code behind a finding. One piece of code may mistreat files of many names. */
    private record Origin(Cause.Mechanism mechanism, List<CallSite> sites) {}

    /** A failed check, with its group if that is new. */
    record Added<P>(CrashFinding<P> crash, Finding finding, Optional<Findings.Group> group) {}

    StateFindings(Case c, Findings findings, FoundCases cases) {
        this.c = c;
        this.findings = findings;
        this.cases = cases;
    }

    <P> Added<P> add(CrashFinding<P> crash, StateTarget<P> target) {
        Finding finding = c.observe(() -> new CrashReport(c).failCheck(crash))
                .violations()
                .getFirst();
        String name = "s" + (saved + 1);
        if (!findings.add(List.of(finding), it -> Optional.of(occurrence(crash, it, name, target)), name, true))
            return new Added<>(crash, finding, Optional.empty());
        saved++;
        save(crash, name, target);
        return new Added<>(crash, finding, Optional.of(findings.all().getLast()));
    }

    /** Replaces the files and the case of a finding by those of a shorter way to it, and prints that. */
    <P> void finish(Findings.Group group, CrashFinding<P> shrunk, Rate rate, StateTarget<P> target) {
        Path folder = save(shrunk, group.cluster(), target);
        Occurrence occurrence = occurrence(shrunk, group.first(), group.cluster(), target);
        var reproduction = new Reproduction(occurrence, occurrence.script(), rate, List.of());
        cases.save(group, reproduction);
        Findings.Group first = CallSite.allOf(shrunk)
                .map(sites ->
                        firstBySites.computeIfAbsent(new Origin(shrunk.cause().mechanism(), sites), _ -> group))
                .orElse(group);
        if (!first.equals(group)) {
            cases.merge(group, first);
            return;
        }
        c.announce(group.title() + ": " + cases.describe(group) + "\n    its saved state: "
                + CommandText.command("replay "
                        + CommandText.quoted(c.repository().shown(folder).toString())));
    }

    private static Occurrence occurrence(CrashFinding<?> crash, Finding finding, String name, StateTarget<?> target) {
        var failure = new Result.Failure(
                "", List.of(), target.promiseOf(crash.violation().check()), FindingText.of(crash));
        var shown = new Finding(finding.check(), finding.symptom(), failure, finding.known());
        return new Occurrence(shown, name, scriptOf(crash), Story.OF_CRASH_STATE, 0, 0, Map.of(), Map.of());
    }

    private static Script scriptOf(CrashFinding<?> crash) {
        return StateScript.of(
                Recipe.of(crash.state()), crash.state().run().plan().settings());
    }

    private <P> Path save(CrashFinding<P> crash, String name, StateTarget<P> target) {
        var state = SavedState.of(c.workspace().caseFolder(), name);
        Script script = scriptOf(crash);
        FindingFolder.save(crash, state.folder());
        target.savePromises(crash.state(), state.promises());
        writeSchedule(StateScript.ofSavedState(script.settings()), state.schedule());
        writeSchedule(script, c.workspace().file(name + "-schedule.json"));
        return state.folder();
    }

    private void writeSchedule(Script script, Path file) {
        new FaultSchedule(c.seed(), 1, script.steps()).write(file, List.of());
    }

    /** Opens a saved folder once. Returns its findings. */
    List<Finding> checkSaved(SavedState state, StateTarget<?> target) {
        Path files = FindingFolder.state(state.folder());
        Image image =
                Unchecked.orThrow(() -> Image.read(files), e -> new UsageError("cannot read " + files + ": " + e));
        List<Violation> violations = target.checkSaved(image, state.promises());
        Observation seen = c.observe(() -> violations.forEach(it ->
                c.check(it.check(), List.of(it.counterexample()), Counterexamples.none(target.promiseOf(it.check())))));
        findings.add(seen.violations(), _ -> Optional.empty(), "saved", true);
        return seen.violations();
    }
}
