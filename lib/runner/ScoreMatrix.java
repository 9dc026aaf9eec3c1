package runner;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Repository;
import kit.Unchecked;
import kit.UsageError;
import kit.cleanup.RunFolders;
import kit.text.Json;

/** Runs side by side, in Markdown: how many clauses of each area a target keeps, and which it breaks. */
final class ScoreMatrix {
    private ScoreMatrix() {}

    /** @param folders of runs, or their names in {@code runs/} */
    static List<String> lines(List<String> folders, Repository repository) {
        return lines(folders.stream()
                .flatMap(name -> scores(name, repository).stream())
                .toList());
    }

    private static List<JsonNode> scores(String name, Repository repository) {
        Path given = RunFolders.resolveLatest(Path.of(name));
        Path folder = Files.isDirectory(given)
                ? given
                : RunFolders.resolveLatest(repository.runs().resolve(name));
        List<JsonNode> scores = new ArrayList<>();
        for (Contract contract : Contract.all(repository)) {
            Path file = folder.resolve(contract.system() + ".json");
            if (Files.exists(file))
                scores.add(Unchecked.orThrow(
                        () -> Json.MAPPER.readTree(file.toFile()),
                        e -> new UsageError("compare " + name + ": " + e.getMessage())));
        }
        if (scores.isEmpty())
            throw new UsageError(
                    "compare " + name + ": not the folder of a run with clause scores, such as a run of 401-499");
        return scores;
    }

    static List<String> lines(List<JsonNode> scores) {
        List<String> lines = new ArrayList<>();
        lines.add(row("", scores.stream().map(s -> s.path("target").asText())));
        lines.add(row("---", scores.stream().map(s -> "---")));
        scores.stream()
                .flatMap(s -> s.path("areas").findValuesAsText("name").stream())
                .distinct()
                .forEach(area -> lines.add(row(area, scores.stream().map(s -> counts(s, area)))));
        lines.add(row(
                "**all**",
                scores.stream()
                        .map(s -> "**" + s.path("kept").asInt() + " of "
                                + s.path("decided").asInt() + "**")));
        lines.add(row("broken", scores.stream().map(ScoreMatrix::broken)));
        return lines;
    }

    private static String counts(JsonNode score, String area) {
        for (JsonNode a : score.path("areas"))
            if (a.path("name").asText().equals(area))
                return a.path("decided").asInt() == 0
                        ? "–"
                        : a.path("kept").asInt() + " of " + a.path("decided").asInt();
        return "–";
    }

    private static String broken(JsonNode score) {
        return score.path("clauses").properties().stream()
                .filter(c -> c.getValue().path("state").asText().equals("broken"))
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(" "));
    }

    private static String row(String name, Stream<String> cells) {
        return "| " + name + " | " + cells.collect(Collectors.joining(" | ")) + " |";
    }
}
