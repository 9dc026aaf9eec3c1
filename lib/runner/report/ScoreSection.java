package runner.report;

import static runner.report.Shown.html;

import java.util.stream.Collectors;
import kit.Repository;
import runner.ClauseScore;
import runner.Contract.Clause;
import runner.RunResult;

/** How the clauses of a contract stand, in the HTML report: areas first, then who is bitten by what is broken. */
final class ScoreSection {
    private ScoreSection() {}

    /** Empty for a run of systems whose clauses are not counted. */
    static String of(RunResult run) {
        return ClauseScore.of(run, Repository.find()).stream()
                .map(ScoreSection::of)
                .collect(Collectors.joining());
    }

    static String of(ClauseScore score) {
        String areas = score.areas().stream()
                .map(a -> "<tr><td>" + html(a.name()) + "<td class=\"n\">" + a.kept() + " of " + a.decided() + "<td>"
                        + html(String.join(" ", a.broken())))
                .collect(Collectors.joining("\n"));
        String broken = score.broken().stream().map(ScoreSection::row).collect(Collectors.joining("\n"));
        return "<details class=\"score\" open><summary><b>" + html(score.headline())
                + "</b></summary>\n<table><thead><tr><th>area<th>kept<th>broken</thead>\n" + areas + "</table>\n"
                + (broken.isEmpty()
                        ? ""
                        : "<table><thead><tr><th>clause<th>promise<th>affected users</thead>\n" + broken + "</table>\n")
                + "</details>\n";
    }

    private static String row(Clause clause) {
        return "<tr><td>" + html(clause.name()) + "<td>" + html(clause.promise().replace("`", "")) + "<td>"
                + html(clause.bitten().replace("`", ""));
    }
}
