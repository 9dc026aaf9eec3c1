package runner;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import kit.Few;
import kit.Verdict;

/**
 * What a run must have checked to exit with 0, besides having no bad verdict.
 *
 * @param minimum the number of checked cases that {@code --min} asks for. It replaces the rule for skips
 * @param named the selectors of single cases, none of which may be skipped
 * @param untestedProgram takes the flags that the cases used, and tells of a named program that none of them ran
 */
public record Requirements(
        OptionalInt minimum, List<Selector> named, Function<Set<String>, Optional<String>> untestedProgram) {
    public static final Requirements NONE = new Requirements(OptionalInt.of(0), List.of(), _ -> Optional.empty());

    /** A shard, or the cases that failed last, may lack those that use a program. */
    static Requirements of(RunOptions asked) {
        boolean isPart = asked.shard != null || asked.failed;
        return new Requirements(
                asked.minimum == null ? OptionalInt.empty() : OptionalInt.of(asked.minimum),
                asked.selection().selectors().stream()
                        .filter(Selector::mustExist)
                        .toList(),
                used -> asked.options.untestedProgram(used).filter(_ -> !isPart));
    }

    /** A sentence about the cases that were skipped and should not have been. */
    Optional<String> shortfall(RunResult run) {
        if (minimum.isPresent())
            return Optional.of(run.judged() + " cases were judged, and --min asks for " + minimum.getAsInt() + ".")
                    .filter(_ -> run.judged() < minimum.getAsInt());
        if (run.judged() == 0 && !run.cases().isEmpty())
            return Optional.of("Every selected case was skipped, so nothing was checked.");
        List<String> skipped = run.cases().stream()
                .filter(outcome -> outcome.verdict() == Verdict.SKIP)
                .map(CaseOutcome::file)
                .filter(file -> file.isOwn() || named.stream().anyMatch(selector -> selector.picks(file)))
                .map(CaseFile::id)
                .distinct()
                .toList();
        return Optional.of("These cases were named, and then skipped: " + String.join(", ", Few.of(skipped)) + ".")
                .filter(_ -> !skipped.isEmpty());
    }
}
