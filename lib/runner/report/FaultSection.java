package runner.report;

import static runner.report.Shown.html;

import java.util.stream.Collectors;
import runner.FaultCoverage;
import runner.RunResult;

/** The kinds of fault that a run did and did not apply, in the HTML report. */
final class FaultSection {
    private FaultSection() {}

    static String of(RunResult run) {
        return FaultCoverage.of(run).stream().map(FaultSection::of).collect(Collectors.joining());
    }

    private static String of(FaultCoverage coverage) {
        String rows = coverage.notApplied().entrySet().stream()
                .map(kind -> "<tr><td>" + html(kind.getKey()) + "<td>" + html(kind.getValue()) + "\n")
                .collect(Collectors.joining());
        return """
            <details class="score"><summary><b>%s</b>; %d kinds not applied</summary>
            <table><thead><tr><th>not applied<th>what would enable it</thead>
            %s</table></details>
            """.formatted(html(coverage.headline()), coverage.notApplied().size(), rows);
    }
}
