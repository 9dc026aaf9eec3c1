package runner.bisect;

import com.fasterxml.jackson.databind.JsonNode;
import hunt.finding.Rate;
import hunt.finding.SavedFinding;
import hunt.finding.Signature;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Inconclusive;
import kit.Leftovers;
import kit.Repository;
import kit.Result;
import kit.SimulationOptions;
import kit.Skipped;
import kit.TextFile;
import kit.Unchecked;
import kit.Verdict;
import kit.text.Json;
import org.apache.commons.lang3.StringUtils;
import runner.RunnerProcess;
import search.FaultSchedule;
import search.ScheduleStep;

/**
 * Replays a finding in a runner of its own, whose files go to a scratch folder.
 *
 * @param savedRun the file of a simulated hunt's run. Each replay draws other seeds for its steps
 */
record FindingReplayer(Repository repository, SavedFinding finding, Optional<Path> savedRun, Path scratch)
        implements Bisection.Replayer {
    private static final Duration LIMIT = Duration.ofSeconds(SavedFinding.REPLAY_SECONDS);

    @Override
    public boolean simulates() {
        return savedRun.isPresent();
    }

    private List<String> flagsOfSteps() {
        if (savedRun.isPresent())
            return List.of(SimulationOptions.REPLAY_OF, savedRun.get().toString());
        Path schedule = scratch.resolve("schedule.json");
        new FaultSchedule(
                        0,
                        finding.recipe().nodes(),
                        finding.recipe().steps().stream()
                                .map(ScheduleStep::parse)
                                .toList())
                .write(schedule, List.of());
        return List.of("--schedule", schedule.toString());
    }

    @Override
    public Rate replay(Versions.Invocation invocation, int attempts) {
        List<String> words = new ArrayList<>(List.of(invocation.hunt(), "--runs", "" + attempts));
        words.addAll(flagsOfSteps());
        words.addAll(invocation
                .flags()
                .with(List.of("--timeout", "" + LIMIT.toSeconds()))
                .words());
        Path console = scratch.resolve("console.log");
        ProcessBuilder command = RunnerProcess.command(repository, words)
                .directory(invocation.folder().toFile())
                .redirectError(console.toFile());
        command.environment()
                .putAll(Map.of("CASEBOOK_HOME", repository.root().toString(), "CASEBOOK_FOLDER", scratch.toString()));
        Leftovers.deleteTree(scratch.resolve("runs"));
        List<Path> folders = new ArrayList<>();
        RunnerProcess.run(command, LIMIT, event -> {
            if (event.path("event").asText().equals("case-ended"))
                folders.add(Path.of(event.path("folder").asText()));
            return true;
        });
        if (folders.isEmpty())
            throw new Skipped(Unchecked.get(() -> TextFile.of(console)).strip());
        return judge(folders.getFirst());
    }

    private boolean isSought(JsonNode found) {
        return finding.signature()
                .recursInAnyBuildAs(
                        Json.MAPPER.convertValue(found.get("signature"), Signature.class),
                        found.path("known").asBoolean());
    }

    private Rate judge(Path folder) {
        Result result = Result.read(folder.resolve("result.json"));
        JsonNode summary = Json.orMissing(folder.resolve("hunt.json"));
        for (JsonNode found : summary.path("findings"))
            if (isSought(found))
                return new Rate(1, Math.max(1, summary.path("attemptsBegun").asInt()));
        int passes = summary.path("attemptsPassed").asInt();
        String reason = result.verdict() + " " + StringUtils.substringBefore(result.reason(), "\n");
        if (result.verdict() == Verdict.ERROR || result.verdict() == Verdict.SKIP) throw new Skipped(reason);
        if (!result.verdict().good() || passes == 0) throw new Inconclusive(reason);
        return new Rate(0, passes);
    }
}
