package runner;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toCollection;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.Few;
import kit.Gate;
import kit.Verdict;

/** The skipped cases of a run, by reason. */
final class SkipSummary {
    private SkipSummary() {}

    /** The most frequent reason comes first. */
    static List<String> lines(RunResult run) {
        Map<String, Set<String>> idsByReason = run.cases().stream()
                .filter(outcome -> outcome.verdict() == Verdict.SKIP)
                .collect(groupingBy(
                        outcome -> outcome.result().reason().lines().findFirst().orElse(""),
                        LinkedHashMap::new,
                        mapping(outcome -> outcome.file().id(), toCollection(LinkedHashSet::new))));
        if (idsByReason.isEmpty() || run.cases().size() == 1) return List.of();
        List<String> lines = new ArrayList<>(List.of("Skipped, so not checked:"));
        idsByReason.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparingInt(ids -> -ids.size())))
                .forEach(group -> lines.add("%4d  %s (%s)"
                        .formatted(
                                group.getValue().size(), group.getKey(), String.join(", ", Few.of(group.getValue())))));
        if (idsByReason.keySet().stream().anyMatch(SkipSummary::isOfGate))
            lines.add(Gate.OPEN_ALL + " opens all gates.");
        return lines;
    }

    private static boolean isOfGate(String reason) {
        return Gate.ALL.stream().map(Gate::reason).anyMatch(reason::startsWith);
    }
}
