package runner;

import fault.kinds.FaultKinds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import kit.Result;
import kit.TestedSystem;
import kit.TestedSystems;
import org.apache.commons.lang3.StringUtils;

/**
 * The kinds of fault that a run applied to one target, and those that it did not.
 *
 * @param notApplied for each such kind, what would enable it
 */
public record FaultCoverage(String system, String target, List<String> applied, Map<String, String> notApplied) {
    private static final String NO_CASE = "a case of your own: docs/reference/faults.md";
    private static final String HEADING = "  not applied: ";
    private static final int WIDTH = 118;

    /** One entry for each kind of server in the run. */
    public static List<FaultCoverage> of(RunResult run) {
        List<FaultCoverage> all = new ArrayList<>();
        for (TestedSystem system : TestedSystems.all()) {
            List<CaseOutcome> cases = run.cases().stream()
                    .filter(o -> o.file()
                            .header()
                            .filter(h -> h.system().equals(system.name()))
                            .isPresent())
                    .toList();
            if (!cases.isEmpty() && !system.faults().isEmpty())
                all.add(of(system, cases.stream().map(CaseOutcome::result).toList()));
        }
        return all;
    }

    static FaultCoverage of(TestedSystem system, List<Result> results) {
        List<String> applied = results.stream()
                .flatMap(result -> result.conditions().appliedFaults().stream())
                .map(FaultKinds::labelOf)
                .distinct()
                .sorted()
                .toList();
        Map<String, String> notApplied = new LinkedHashMap<>();
        for (String label : FaultKinds.labels())
            if (!applied.contains(label)) notApplied.put(label, remedy(system, label, results));
        return new FaultCoverage(system.kind(), results.getFirst().target(), applied, notApplied);
    }

    private static String remedy(TestedSystem system, String label, List<Result> results) {
        String source = system.faults().getOrDefault(label, NO_CASE);
        for (Result result : results) {
            boolean tried = result.name().startsWith(source + "_")
                    || result.faults().stream()
                            .anyMatch(fault -> FaultKinds.labelOf(fault.name()).equals(label));
            if (!tried) continue;
            String reason = Objects.toString(result.reason(), "it left that step out")
                    .lines()
                    .findFirst()
                    .orElse("");
            return result.name() + " was " + result.verdict() + ": " + reason;
        }
        return source.matches("\\d+") ? "case " + source : source;
    }

    /** The summary of a run as lines of text. */
    public static List<String> lines(RunResult run) {
        return of(run).stream().flatMap(coverage -> coverage.lines().stream()).toList();
    }

    /** One line for the console. The reports have the rest. */
    static Optional<String> brief(RunResult run) {
        List<FaultCoverage> all = of(run);
        if (all.isEmpty()) return Optional.empty();
        String applied = all.stream()
                .flatMap(it -> it.applied.stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        String line = all.size() == 1
                ? all.getFirst().headline()
                : "Faults applied: " + StringUtils.defaultIfEmpty(applied, "none");
        return Optional.of(
                all.stream().allMatch(it -> it.notApplied.isEmpty())
                        ? line
                        : line + "; the report lists those not applied");
    }

    public String headline() {
        return "Faults applied to the " + system + " (" + target + "): "
                + (applied.isEmpty() ? "none" : String.join(", ", applied));
    }

    /** Kinds with the same remedy are named together, and short remedies share a line. */
    List<String> lines() {
        Map<String, String> byRemedy = new LinkedHashMap<>();
        notApplied.forEach((kind, remedy) -> byRemedy.merge(remedy, kind, (a, b) -> a + ", " + b));
        List<String> lines = new ArrayList<>(List.of(headline()));
        byRemedy.forEach((remedy, kinds) -> {
            String item = kinds + " (" + remedy + ")";
            if (lines.size() == 1) lines.add(HEADING + item);
            else if (lines.getLast().length() + item.length() > WIDTH) lines.add(" ".repeat(HEADING.length()) + item);
            else lines.add(lines.removeLast() + "; " + item);
        });
        return lines;
    }
}
