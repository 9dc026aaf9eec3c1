package runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Result;
import kit.Result.CheckResult;
import kit.Verdict;
import kit.cli.CommandText;

/**
 * What one turn of a case came to, as every report needs it.
 *
 * @param folder  {@code runs/<time>/<case>/}
 * @param again   the command that runs just this case again, secrets masked
 * @param earlier the other attempts, in their order
 * @param failedBefore ids of the checks that failed when this target last ran them; null if it never ran the case
 * @param cpuMs   the CPU time of the case and its servers; 0 if it was not measured
 */
public record CaseOutcome(Turn turn, Result result, Path folder, String again, List<CaseOutcome> earlier,
                          List<String> failedBefore, long cpuMs) {
    public CaseOutcome(Turn turn, Result result, Path folder, String again, List<CaseOutcome> earlier, List<String> failedBefore) {
        this(turn, result, folder, again, earlier, failedBefore, 0);
    }

    CaseOutcome withCpuMs(long ms) { return new CaseOutcome(turn, result, folder, again, earlier, failedBefore, ms); }

    public CaseFile file() { return turn.file(); }

    public String name() { return turn.name(); }

    /** The name, with the round where a run has several. */
    public String label() { return turn.label(); }

    /** That of the last attempt; FLAKY when it is good and one before was not. */
    public Verdict verdict() { return earlier.isEmpty() || !result.verdict().good() ? result.verdict() : Verdict.FLAKY; }

    public boolean good() { return verdict().good(); }

    boolean wasStarved() { return verdict() == Verdict.INCONCLUSIVE && result.conditions().starved(); }

    /** Combines it with the attempts before it. One that saw a wrong result stays the outcome, whatever came later. */
    public CaseOutcome after(List<CaseOutcome> attempts) {
        var wrong = attempts.stream().filter(attempt -> attempt.result.sawWrongResult()).findFirst();
        if (wrong.isPresent() && !result.sawWrongResult()) {
            var others = attempts.stream().filter(attempt -> !attempt.equals(wrong.get()));
            return wrong.get().after(Stream.concat(others, Stream.of(this)).toList());
        }
        return new CaseOutcome(turn, result, folder, again, List.copyOf(attempts), failedBefore, cpuMs);
    }

    /** The command that runs the case again with reports, which a case started alone does not write. */
    public String againWithReports() {
        return file().isOwn() ? again : again.replace(file().typed(), CommandText.script("run_all.java") + " " + file().id());
    }

    /** A failed check against the last run: "new" or "still there"; empty without such a run. */
    public String change(CheckResult check) {
        if (failedBefore == null || check.failed() == 0) return "";
        return failedBefore.contains(check.id()) ? "still there" : "new";
    }

    /** The checks that failed before and hold now. Some exist only when they fail: a passed case clears those. */
    public List<String> gone() {
        if (!result.verdict().good() && Hunts.isHunt(file())) return List.of(); // it has ended before its search did
        return Stream.ofNullable(failedBefore).flatMap(List::stream).filter(id -> result.checks().stream()
            .filter(c -> c.id().equals(id)).findFirst().map(c -> c.failed() == 0)
            .orElse(result.verdict() == Verdict.PASS)).toList();
    }

    /** The next run's {@code failedBefore}. A check that this run did not decide keeps its state. */
    List<String> failing() {
        if (result.checks().isEmpty()) return failedBefore;
        var now = result.checks().stream().filter(c -> c.failed() > 0 && c.verdict() != Verdict.INCONCLUSIVE);
        var kept = Stream.ofNullable(failedBefore).flatMap(List::stream).filter(Predicate.not(gone()::contains));
        return Stream.concat(kept, now.map(CheckResult::id)).distinct().toList();
    }

    /** The files in its folder and in {@code nodes/}, without the servers' data. */
    public List<Path> files() {
        return Stream.of(folder, folder.resolve("nodes")).flatMap(f -> Leftovers.entries(f).stream().sorted())
            .filter(Files::isRegularFile).toList();
    }

    public List<Path> logs() { return files().stream().filter(f -> f.toString().endsWith(".log")).toList(); }
}
