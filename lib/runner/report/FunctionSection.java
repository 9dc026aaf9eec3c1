package runner.report;

import static runner.report.Shown.html;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Collectors;
import kit.text.Json;

/** The functions that a hunt has reached, by package. The packages with the largest gaps come first. */
final class FunctionSection {
    /** For each list, which bounds the size of the page. */
    private static final int MAX_NAMES = 200;

    private FunctionSection() {}

    static String of(Path folder) {
        JsonNode coverage = Json.orMissing(folder.resolve("functions.json"));
        if (coverage.path("packages").isEmpty()) return "";
        return Json.values(coverage.path("packages"))
                .sorted(Comparator.comparingInt(part -> -part.path("unreached").size()))
                .map(FunctionSection::part)
                .collect(Collectors.joining(
                        "\n", "<details class=\"functions\"><summary>Functions by package</summary>", "</details>"));
    }

    private static String part(JsonNode part) {
        int reached = part.path("reached").size();
        return """
            <details><summary><meter value="%1$s" max="%2$s"></meter> %3$s: %1$s of %2$s ran</summary>
            %4$s%5$s</details>\
            """.formatted(
                        reached,
                        reached + part.path("unreached").size(),
                        html(part.path("name").asText()),
                        list("Never ran", part.path("unreached")),
                        list("Ran", part.path("reached")));
    }

    private static String list(String title, JsonNode functions) {
        if (functions.isEmpty()) return "";
        String names =
                Json.values(functions).limit(MAX_NAMES).map(JsonNode::asText).collect(Collectors.joining("\n"));
        int more = functions.size() - MAX_NAMES;
        return "<h4>" + title + "</h4><pre>" + html(names) + (more > 0 ? "\n" + more + " more in functions.json" : "")
                + "</pre>";
    }
}
