package hunt.finding;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import kit.text.Json;
import kit.text.ResultFile;
import org.apache.commons.lang3.StringUtils;

/**
 * The content of {@code finding.json}, from which the bug report, the timeline and a bisection are made.
 *
 * @param name that of its files, without their suffix
 * @param symptom the {@link Signature#summary}
 */
public record SavedFinding(
        int format,
        String name,
        Signature signature,
        String title,
        String symptom,
        Origin origin,
        Recipe recipe,
        Sighting sighting) {
    public static final int FORMAT = 1;
    /** The time limit of a replay. On a fixed server it runs all its attempts and repetitions. */
    public static final int REPLAY_SECONDS = 7200;
    /** The file of an archive that builds its programs. */
    public static final String BUILD_SCRIPT = "casebook-build.sh";
    /** Ends the name of the copy of a data folder that no recovery has touched. */
    public static final String CRASH_IMAGE = "before-recovery";

    /**
     * The hunt that found it.
     *
     * @param hunt the number of its case, or the path of a user's case
     * @param flags those that a replay needs
     * @param foundCase the name of the file that replays it
     */
    public record Origin(String hunt, String target, String release, List<String> flags, String foundCase) {
        /** The place of the user's ledger for a built-in target, from the folder of the hunt. */
        public Path ledger() {
            return Path.of("expected").resolve(Path.of(target + ".yaml").getFileName());
        }
    }

    /**
     * The way to reproduce it.
     *
     * @param steps the whole schedule
     * @param summary the lines for a reader
     * @param cause further lines, which older files lack
     */
    public record Recipe(
            int nodes,
            List<String> steps,
            List<String> summary,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> cause,
            Rate rate,
            String diskModel) {}

    /**
     * One occurrence.
     *
     * @param cluster begins the names of its logs, histories and data
     * @param fromReplay whether shrinking has put it in place of the first one
     */
    public record Sighting(
            String cluster,
            String check,
            String expected,
            String counterexample,
            Story story,
            boolean fromReplay,
            WithoutProbes withoutProbes) {}

    public SavedFinding {
        if (!name.matches("[\\w-]+")) throw new IllegalArgumentException("its name is not that of a file");
    }

    public SavedFinding from(Origin other) {
        return new SavedFinding(format, name, signature, title, symptom, other, recipe, sighting);
    }

    public void write(Path folder) {
        ResultFile.keep(folder.resolve(name + ".json"), Json.indented(this));
    }

    /** The findings in the folder of a case, in the order in which they came. */
    public static List<SavedFinding> allIn(Path folder) {
        List<SavedFinding> all = new ArrayList<>();
        while (Files.exists(fileIn(folder, all.size() + 1))) all.add(read(fileIn(folder, all.size() + 1)));
        return all;
    }

    /** The histories, logs and data folders that were kept of a cluster. */
    public static List<Path> filesOf(String cluster, Path folder) {
        return Stream.of(folder, folder.resolve("nodes"), folder.resolve("data"))
                .flatMap(parent -> Leftovers.entries(parent).stream())
                .filter(file -> file.getFileName().toString().startsWith(cluster + "-"))
                .sorted()
                .toList();
    }

    public static String nameOf(int number) {
        return number == 1 ? "finding" : "finding-" + number;
    }

    public static Path fileIn(Path folder, int number) {
        return folder.resolve(nameOf(number) + ".json");
    }

    public static SavedFinding read(Path file) {
        return Unchecked.orThrow(
                () -> parse(file),
                e -> new UsageError(
                        file + " is not a valid finding: " + StringUtils.substringBefore(e.getMessage(), "\n")));
    }

    private static SavedFinding parse(Path file) throws IOException {
        JsonNode json = Json.MAPPER.readTree(file.toFile());
        if (!json.has("format")) throw new IOException(adviceOnOtherFile(file, json));
        if (json.path("format").asInt() != FORMAT) throw new IOException("this release reads only format " + FORMAT);
        if (json.path("sighting") instanceof ObjectNode sighting && !sighting.has("withoutProbes"))
            sighting.put("withoutProbes", WithoutProbes.NOT_NEEDED.name()); // earlier releases lack it
        if (json instanceof ObjectNode fields)
            fields.putIfAbsent(
                    "signature",
                    Json.MAPPER.valueToTree(ReleasedTitles.read(
                            json.path("title").asText(), json.path("symptom").asText())));
        return Json.MAPPER
                .reader()
                .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .treeToValue(json, SavedFinding.class);
    }

    private static String adviceOnOtherFile(Path file, JsonNode json) {
        if (!json.path("steps").isArray() || !json.path("nodes").isNumber()) return "name " + FindingFile.FORMS;
        return "it is a schedule. Name " + FindingFile.FORMS
                + ". Or give it to its case, with your --driver or --target: "
                + CommandText.command("hunt --schedule " + CommandText.quoted(file.toString()));
    }
}
