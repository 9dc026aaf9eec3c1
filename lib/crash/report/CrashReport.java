package crash.report;

import crash.cause.Cause.Mechanism;
import crash.cause.CrashFinding;
import crash.state.CrashState;
import crash.state.Failure;
import crash.state.Violation;
import crash.state.Worker.Depth;
import disk.CrashKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.Case;
import kit.Circumstances;
import kit.Counterexample;
import kit.Pictured;
import kit.Result;
import kit.Symptom;
import kit.Unchecked;
import kit.cli.CommandText;
import kit.text.Excerpt;
import kit.text.MaskedFiles;
import org.hamcrest.Description;
import org.hamcrest.TypeSafeMatcher;

/** Reports the findings of a crash search to a case. */
public final class CrashReport {
    private static final String EXPECTED = "no violation in any crash state";
    private static final int UNDECIDED_SAVED = 3;

    private record Shown(Symptom symptom, String text, String picture) implements Symptom.Source, Pictured {}

    private static final class NoViolation extends TypeSafeMatcher<Shown> {
        @Override
        protected boolean matchesSafely(Shown violation) {
            return false;
        }

        @Override
        public void describeTo(Description description) {
            description.appendText(EXPECTED);
        }

        @Override
        protected void describeMismatchSafely(Shown violation, Description description) {
            description.appendText(violation.text());
        }
    }

    private final Case c;

    public CrashReport(Case c) {
        this.c = c;
    }

    /** Saves a finding and fails its check, on the case's thread. Returns the saved folder. */
    public Path fail(CrashFinding<?> finding) {
        Path folder = save(finding);
        failCheck(
                finding,
                FindingText.of(finding)
                        + FindingText.field("saved", CommandText.path(folder).toString()));
        return folder;
    }

    /** Fails the finding's check, and saves nothing but the drawing. */
    public void failCheck(CrashFinding<?> finding) {
        failCheck(finding, FindingText.of(finding));
    }

    private void failCheck(CrashFinding<?> finding, String text) {
        var source = c.context().find(Circumstances.Source.class).orElse(() -> circumstances(finding));
        try (var _ = c.context().bind(Circumstances.Source.class, source)) {
            var shown = new Shown(symptom(finding), text, CallDrawing.of(finding));
            c.check(finding.violation().check(), shown, new NoViolation());
        }
    }

    /** Saves a finding as {@code data/crash-N}, and returns that folder. Its text also goes beside the result. */
    public Path save(CrashFinding<?> finding) {
        return save(finding, "crash-");
    }

    private synchronized Path save(CrashFinding<?> finding, String prefix) {
        Path data = c.workspace().file("data");
        int number = 1;
        while (Files.exists(data.resolve(prefix + number))) number++;
        Path folder = data.resolve(prefix + number);
        FindingFolder.save(finding, folder);
        Path file = c.workspace().file(prefix + number + ".txt");
        String text = FindingText.of(finding) + "\n\n" + FindingText.calls(finding);
        Unchecked.run("cannot write " + file, () -> MaskedFiles.write(file, text));
        return folder;
    }

    /** Whether the ledger excuses a finding. It records nothing, and any thread may ask. */
    public boolean isKnown(CrashFinding<?> finding) {
        String check = c.header().id() + "/" + finding.violation().check();
        if (c.ledger().rowsExcusing(check).isEmpty()) return false;
        var failure = new Result.Failure("", List.of(), EXPECTED, FindingText.of(finding));
        return c.ledger().excuses(check, symptom(finding), failure, circumstances(finding));
    }

    /** As {@link #isKnown(CrashFinding)}, by the rows that name no fault and no calls. */
    public boolean isKnown(Violation violation) {
        String check = c.header().id() + "/" + violation.check();
        Counterexample shown = violation.counterexample();
        var failure = new Result.Failure("", List.of(), EXPECTED, shown.text());
        return c.ledger().excuses(check, shown.symptom(), failure, new Circumstances(Set.of(), Map.of()));
    }

    /** Reports failures that did not recur, and saves the first few. The case then cannot pass. */
    public void undecided(List<? extends Failure<?>> failures) {
        if (failures.isEmpty()) return;
        List<Path> folders = failures.stream()
                .limit(UNDECIDED_SAVED)
                .map(failure -> save(CrashFinding.undiagnosed(failure, Depth.WRITE), "undecided-"))
                .toList();
        Violation first = failures.getFirst().violation();
        String reason = "undecided: %d of the crash states failed, but passed in a fresh process; see %s (%s: %s)"
                .formatted(
                        failures.size(),
                        CommandText.path(folders.getFirst()),
                        first.check(),
                        Excerpt.of(first.counterexample().text())
                                .lines()
                                .findFirst()
                                .orElse(""));
        c.note(reason); // a FAIL does not show the reasons against a PASS
        c.untested(reason);
    }

    /** The violation's symptom, with the signature of its cause. */
    public static Symptom symptom(CrashFinding<?> finding) {
        return finding.violation()
                .counterexample()
                .symptom()
                .withCalls(finding.cause().signature());
    }

    /** The faults and settings to which a ledger row can be tied. */
    public static Circumstances circumstances(CrashFinding<?> finding) {
        List<? extends CrashState<?>> crashes = finding.state().chain();
        if (finding.cause().mechanism() == Mechanism.FAILED_RUN) crashes = crashes.subList(0, crashes.size() - 1);
        Set<String> faults = new HashSet<>();
        for (CrashState<?> state : crashes) {
            CrashKind kind = state.crash().kind();
            faults.add(kind == CrashKind.KILL ? "kill" : "power-loss");
            if (kind.isTorn()) faults.add("torn-write");
        }
        return new Circumstances(faults, finding.state().run().plan().settings());
    }
}
