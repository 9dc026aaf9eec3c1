package crash.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import crash.cause.CrashFinding;
import disk.CrashKind;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.Leftovers;
import kit.Unchecked;
import kit.text.Json;

/**
 * Saves a finding with the files that its crash left. These are not masked, so within a run the folder belongs below
 * {@code data/}, which CI does not upload.
 */
public final class FindingFolder {
    /** The case that replays a finding of a command. In the folder of a saved state, it checks only that state. */
    public static final String FOUND_CASE = "found_crash.java";

    private static final String DATA = "crash.json";
    private static final String PAGE_HEAD = """
        <!doctype html>
        <html lang="en"><meta charset="utf-8"><meta name="color-scheme" content="light dark">
        <title>Crash state</title>
        """;

    private FindingFolder() {}

    /** Replaces a finding that was saved there before. */
    public static void save(CrashFinding<?> finding, Path folder) {
        Unchecked.run("cannot save the crash state in " + folder, () -> {
            Leftovers.deleteTree(state(folder));
            finding.state().image().store(Files.createDirectories(state(folder)));
            Files.write(folder.resolve("finding.txt"), (FindingText.of(finding) + "\n").getBytes(UTF_8));
            Files.write(folder.resolve("calls.txt"), FindingText.calls(finding).getBytes(UTF_8));
            Files.write(folder.resolve("calls.html"), (PAGE_HEAD + CallDrawing.of(finding)).getBytes(UTF_8));
            Files.write(folder.resolve(DATA), Json.indented(FindingJson.of(finding)));
        });
    }

    /** The number of power losses that led to a saved state. */
    public static int reboots(Path folder) {
        Path file = folder.resolve(DATA);
        JsonNode finding = Unchecked.get("cannot read " + file, () -> Json.MAPPER.readTree(file.toFile()));
        return (int) Json.values(finding.path("runs"))
                .filter(run -> Json.MAPPER.convertValue(run.path("crash"), CrashKind.class) != CrashKind.KILL)
                .count();
    }

    /** The crashed files within a saved folder. */
    public static Path state(Path folder) {
        return folder.resolve("state");
    }
}
