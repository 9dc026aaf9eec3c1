package kit.cleanup;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Unchecked;
import kit.text.Json;

/** A folder without a marker, which may hold a run of an earlier release. */
record EarlierRun(Path folder) {
    private static final Set<String> GOOD_VERDICTS = Set.of("PASS", "XFAIL", "SKIP", "WARN");

    /** Whether it has a case's log and result. */
    boolean isRun() {
        return cases().map(one -> read(one.resolve("result.json")))
                .anyMatch(result ->
                        Stream.of("verdict", "seed", "steps", "checks").allMatch(result::has));
    }

    /** Whether it ran with {@code --keep-artifacts}. Nothing else keeps the data of a case that passed. */
    boolean keptArtifacts() {
        return read(folder.resolve("run.json")).path("commandLine").asText().contains("--keep-artifacts")
                || cases().filter(one -> Files.isDirectory(one.resolve("data")))
                        .map(one ->
                                read(one.resolve("result.json")).path("verdict").asText())
                        .anyMatch(GOOD_VERDICTS::contains);
    }

    private Stream<Path> cases() {
        return Leftovers.entries(folder).stream().filter(entry -> Files.isRegularFile(entry.resolve("case.log")));
    }

    private static JsonNode read(Path file) {
        return Unchecked.orElse(Json.MAPPER.missingNode(), () -> Json.MAPPER.readTree(file.toFile()));
    }
}
