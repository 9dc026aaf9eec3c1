package runner;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import kit.Repository;
import kit.Result;
import kit.text.Json;
import kit.text.ResultFile;

/**
 * Writes the JSON files of a run. {@code run.json} is kept up to date, so that a killed run leaves what it knew.
 * {@code SYSTEM.json}, such as {@code s3.json}, has the state of each clause and the checks that broke it.
 */
record RunJson(Repository repository) implements RunListener {
    @Override public void runBegins(RunResult nothingYet, List<CaseFile> selected) { soFar(nothingYet); }

    @Override public void caseEnded(CaseOutcome outcome, RunResult soFar) {
        Path file = outcome.folder().resolve("result.json");
        if (!Files.exists(file)) outcome.result().write(file); // the case never started
        soFar(soFar);
    }

    @Override public void runEnded(RunResult result) {
        ResultFile.keep(file(result), json(result, true));
        for (ClauseScore score : ClauseScore.of(result, repository))
            ResultFile.keep(result.folder().resolve(score.contract().system() + ".json"), json(score, result));
    }

    private static void soFar(RunResult result) { ResultFile.tryReplace(file(result), json(result, false)); }

    private static Path file(RunResult result) { return result.folder().resolve("run.json"); }

    private static byte[] json(RunResult result, boolean ended) {
        ObjectNode run = Json.MAPPER.createObjectNode().put("startedAt", result.startedAt().toString()).put("commandLine", result.commandLine())
            .put("target", result.target()).put("jobs", result.jobs()).put("durationMs", result.durationMs()).put("ended", ended).put("interrupted", result.interrupted()).put("minimum", result.required().minimum().orElse(0));
        if (ended || !result.cases().isEmpty()) run.put("casebook", result.buildVersion().get()); // the first case does not wait for git
        if (ended && !result.interrupted()) run.put("exitCode", result.exitCode());
        if (ended) run.putPOJO("faults", FaultCoverage.of(result));
        ArrayNode cases = run.putArray("cases");
        result.cases().forEach(o -> describe(o, cases.addObject()));
        return Json.indented(run.putPOJO("notRun", result.notRun()));
    }

    static ObjectNode describe(CaseOutcome o, ObjectNode into) {
        Result r = o.result();
        return into.put("name", o.name()).put("round", o.turn().round()).put("verdict", o.verdict().name())
            .put("reason", r.reason()).put("seed", r.seed()).put("durationMs", r.durationMs())
            .put("setUpMs", r.setUpMs()).put("cpuMs", o.cpuMs()).put("checks", r.checks().size()).put("again", o.again())
            .putPOJO("earlier", o.earlier().stream().map(CaseOutcome::result)
                .map(e -> e.verdict() + (e.reason() == null ? "" : " " + e.reason())).toList());
    }

    private static byte[] json(ClauseScore score, RunResult result) {
        ObjectNode all = Json.MAPPER.createObjectNode().put("target", score.target())
            .put("startedAt", result.startedAt().toString()).put("kept", score.count(ClauseScore.State.KEPT))
            .put("decided", score.decided()).putPOJO("areas", score.areas());
        ObjectNode clauses = all.putObject("clauses");
        score.states().forEach((n, state) -> clauses.putObject(score.contract().clauses().get(n).name())
            .put("state", state.name().toLowerCase(Locale.ROOT))
            .putPOJO("failed", score.failed().getOrDefault(n, List.of())));
        return Json.indented(all);
    }
}
