package benchmark;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.Commands;
import org.apache.commons.lang3.StringUtils;
import runner.RunAll;
import runner.RunnerProcess;

/** Runs the same cases on each subject of a list, such as servers with planted defects. Any failure is a find. */
record SubjectList(Repository repository, List<String> selection, PrintStream out) {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Set<Integer> NOT_RUN = Set.of(Commands.USAGE, Commands.SETUP_BROKEN, RunAll.NOTHING_SELECTED);

    private record Subject(String group, String name, List<String> words) {}

    /** The time is that since the start of the runner. */
    private record Red(double seconds, String summary) {}

    void run(Path file) {
        Map<String, List<OptionalDouble>> groups = new LinkedHashMap<>();
        for (Subject subject : read(file)) {
            Optional<Red> red = firstRed(command(subject.words()));
            String result = red.map(it -> ScoreReport.decimal(it.seconds()) + " s, " + it.summary())
                    .orElse("not found");
            out.println(subject.name() + ": " + result);
            groups.computeIfAbsent(subject.group(), _ -> new ArrayList<>())
                    .add(red.stream().mapToDouble(Red::seconds).findFirst());
        }
        groups.forEach((group, times) -> out.println(group + ": "
                + ScoreReport.tally(times.stream().flatMapToDouble(OptionalDouble::stream), times.size())));
    }

    private static List<Subject> read(Path file) {
        List<Subject> subjects = new ArrayList<>();
        for (String line : Unchecked.orThrow(() -> TextFile.lines(file), _ -> new UsageError("cannot read " + file))) {
            if (line.isBlank() || line.startsWith("#")) continue;
            List<String> words = List.of(StringUtils.split(line));
            if (words.size() < 2) throw new UsageError(file + ": '" + line + "' needs a group and a name");
            subjects.add(new Subject(words.get(0), words.get(1), words.subList(2, words.size())));
        }
        return subjects;
    }

    private ProcessBuilder command(List<String> words) {
        ProcessBuilder command = RunnerProcess.command(repository, selection);
        List<String> line = new ArrayList<>(command.command());
        for (String word : words) {
            if (word.matches("[A-Z_]+=.*"))
                command.environment()
                        .put(StringUtils.substringBefore(word, "="), StringUtils.substringAfter(word, "="));
            else line.add(word);
        }
        // a subject must not inherit the findings of the one before it
        if (line.stream().noneMatch(word -> word.matches("--(no-)?corpus.*"))) line.add("--no-corpus");
        return command.command(line).redirectError(ProcessBuilder.Redirect.DISCARD);
    }

    private Optional<Red> firstRed(ProcessBuilder command) {
        List<Red> reds = new ArrayList<>();
        long start = System.nanoTime();
        int exitCode = RunnerProcess.run(command, LIMIT, event -> {
            double seconds = (System.nanoTime() - start) / 1e9;
            if (seconds <= LIMIT.toSeconds()) failure(event).ifPresent(summary -> reds.add(new Red(seconds, summary)));
            return reds.isEmpty();
        });
        if (NOT_RUN.contains(exitCode)) {
            List<String> shown = command.command().stream()
                    .dropWhile(word -> !word.endsWith("run_all.java"))
                    .toList();
            out.println("exit code " + exitCode + " of " + shown);
        }
        return reds.stream().findFirst();
    }

    private static Optional<String> failure(JsonNode event) {
        if (event.has("summary")) return Optional.of(event.path("summary").asText());
        boolean failed = event.path("event").asText().equals("case-ended")
                && event.path("verdict").asText().equals("FAIL");
        if (!failed) return Optional.empty();
        String reason = event.path("reason").asText().lines().findFirst().orElse("");
        return Optional.of(event.path("name").asText() + ": " + reason);
    }
}
