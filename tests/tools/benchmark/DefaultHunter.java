package benchmark;

import benchmark.HuntResult.Status;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;
import kit.os.OperatingSystem;
import runner.RunnerProcess;

/** Runs a product's default hunt, with the same options for each release. */
record DefaultHunter(Repository repository) implements Hunter {
    /** Time for downloads, the first start and the last round. */
    private static final Duration OVERTIME = Duration.ofMinutes(3);

    /** A simulated hunt also warms up, and repeats each run that has a finding. */
    private static final Duration SIMULATED_OVERTIME = Duration.ofMinutes(6);

    private static final int LOG_TAIL_BYTES = 2000;

    @Override
    public HuntResult hunt(Trial trial, Conditions conditions, Path folder) {
        Release release = trial.release();
        Duration budget = conditions.budget();
        Optional<Path> binary = release.program().flatMap(OperatingSystem::onPath);
        if (release.program().isPresent() && binary.isEmpty())
            return HuntResult.notRun(Status.MISSING, release.program().get() + " is not on the PATH");

        Path log = Unchecked.get("cannot create " + folder, () -> Files.createDirectories(folder))
                .resolve("runner.log");
        ProcessBuilder command = RunnerProcess.command(repository, arguments(trial, binary, conditions))
                .directory(repository.root().toFile())
                .redirectError(log.toFile());
        // the checkout's own runs/ keeps only the latest runs
        command.environment().put("CASEBOOK_HOME", repository.root().toString());
        command.environment().put("CASEBOOK_FOLDER", folder.toAbsolutePath().toString());
        List<JsonNode> events = new ArrayList<>();
        int exitCode = RunnerProcess.run(command, timeLimit(conditions), event -> {
            events.add(event);
            return true;
        });
        List<String> tail = TextFile.tail(log, LOG_TAIL_BYTES);
        return HuntReader.read(events, budget, "exit code " + exitCode + (tail.isEmpty() ? "" : ", " + tail.getLast()));
    }

    static Duration timeLimit(Conditions conditions) {
        return conditions.budget().plus(conditions.simulated() ? SIMULATED_OVERTIME : OVERTIME);
    }

    static List<String> arguments(Trial trial, Optional<Path> binary, Conditions conditions) {
        List<String> arguments = new ArrayList<>(trial.release().selection());
        binary.ifPresent(file ->
                arguments.addAll(List.of("--binary", file.toAbsolutePath().toString())));
        String minutes = String.format(Locale.ROOT, "%.5f", conditions.budgetMs() / 60_000.0);
        arguments.addAll(List.of("--minutes", minutes, "--no-corpus", "--keep-going", "--shrink-minutes", "0"));
        arguments.addAll(List.of("--seed", String.valueOf(trial.seed())));
        if (conditions.simulated()) arguments.add("--simulate");
        return arguments;
    }
}
