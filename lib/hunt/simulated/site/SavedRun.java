package hunt.simulated.site;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.finding.FindingFile;
import hunt.finding.Rate;
import hunt.finding.ReplayFlags;
import hunt.finding.SavedFinding;
import hunt.runs.Order;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.Digests;
import kit.Leftovers;
import kit.SimulationOptions;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import kit.text.Json;
import kit.text.ResultFile;
import kit.text.SecretWords;
import kit.text.Secrets;
import org.apache.commons.lang3.exception.ExceptionUtils;
import simulation.machine.RunInputs;
import simulation.machine.Sandbox;

/**
 * The file {@code simulation.json}: all that a replay needs to repeat a run, and to know whether it did.
 *
 * @param arguments the case and its options, for the command {@code run}; secrets are masked
 * @param failedChecks their ids, the first failure first
 * @param start a digest of each part of the inner JVM's start, by its description
 * @param ofHunt has one entry for the run of a hunt, and none for a whole case
 * @param rate how often a whole case failed under other scheduler seeds; a hunt has that in its finding
 * @param repeated whether a second run of a hunt had the same trace
 */
public record SavedRun(
        List<String> arguments,
        long schedulerSeed,
        String trace,
        List<String> failedChecks,
        Map<String, String> start,
        RunInputs inputs,
        Rate rate,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<HuntRun> ofHunt,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean repeated) {
    static final String FILE = "simulation.json";

    /** The steps are those that ran, for a replay that cannot be exact. An unfinished run may have none. */
    public record HuntRun(String name, Order order, List<String> steps) {}

    /** The file of a hunt's run. */
    public static Path fileIn(Path folder, String run) {
        return folder.resolve(run + "-" + FILE);
    }

    /**
     * The simulation that a path names: its file, the folder of a whole case, or a finding of a simulated hunt. The
     * result is the folder of such a case, or the file of a hunt's run. It has no link such as runs/latest.
     */
    public static Optional<Path> fileOf(Path path) {
        if (!Files.exists(path)) return Optional.empty();
        Path real = Unchecked.get(path::toRealPath);
        Path folder = Files.isDirectory(real) ? real : real.getParent();
        if (real.endsWith(FILE) || Files.isRegularFile(real.resolve(FILE))) return Optional.of(folder);
        if (real.toString().endsWith(FILE)) return Optional.of(real);
        if (real.toString().endsWith(".java")) return Optional.empty(); // the user may have edited its steps
        return Unchecked.<Optional<SavedFinding>>orElse(
                        Optional.empty(), UsageError.class, () -> Optional.of(FindingFile.read(real)))
                .map(finding -> fileIn(folder, finding.sighting().cluster()))
                .filter(Files::isRegularFile);
    }

    /** The orders of all runs that a hunt has kept in this folder. */
    public static List<Order> ordersIn(Path folder) {
        return Leftovers.entries(folder).stream()
                .filter(file -> file.toString().endsWith(FILE))
                .sorted()
                .flatMap(file -> read(file).ofHunt.stream())
                .map(HuntRun::order)
                .toList();
    }

    /** Takes the file, or the folder of a whole case. */
    public static SavedRun read(Path path) {
        Path file = Files.isDirectory(path) ? path.resolve(FILE) : path;
        var reader = Json.MAPPER.readerFor(SavedRun.class).with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
        return Unchecked.orThrow(
                () -> reader.readValue(completed(Json.MAPPER.readTree(file.toFile()))),
                e -> new UsageError(CommandText.path(file) + " is not a saved simulation: " + defectOf(e)));
    }

    /** Adds the field that files of earlier releases lack. */
    private static JsonNode completed(JsonNode json) throws IOException {
        if (!(json instanceof ObjectNode fields)) throw new IOException();
        fields.putIfAbsent("rate", Json.MAPPER.valueToTree(Rate.UNKNOWN));
        return fields;
    }

    private static String defectOf(Exception e) {
        JsonParseException syntax = ExceptionUtils.throwableOfType(e, JsonParseException.class);
        if (syntax != null)
            return "its JSON is broken in line " + syntax.getLocation().getLineNr();
        if (e instanceof FileNotFoundException) return "it cannot be read";
        if (!(e instanceof JsonMappingException mapping) || mapping.getPath().isEmpty()) return "it has no JSON object";
        return "the key '" + mapping.getPath().getFirst().getFieldName() + "' is missing, unknown or has a wrong value";
    }

    /** The case and the flags that repeat a saved simulation. The many seeds of a hunt's run need more time. */
    public static ReplayFlags replayFlags(Path path) {
        SavedRun saved = read(path);
        var flags = new ReplayFlags(saved.arguments).with(List.of(SimulationOptions.REPLAY_OF, path.toString()));
        return saved.ofHunt.isEmpty() ? flags : flags.with(List.of("--timeout=" + SavedFinding.REPLAY_SECONDS));
    }

    public static String replayCommand(Path path) {
        return CommandText.command(
                "replay " + CommandText.quoted(CommandText.path(path).toString()));
    }

    public Optional<HuntRun> huntRun() {
        return ofHunt.stream().findFirst();
    }

    /** A run that has just ended in this sandbox. It has no rate yet, and was not repeated. */
    static SavedRun of(
            SimulatedCase c,
            Sandbox box,
            long seed,
            String trace,
            List<String> failed,
            RunInputs inputs,
            List<HuntRun> ofHunt) {
        return new SavedRun(argumentsOf(c), seed, trace, failed, startOf(box), inputs, Rate.UNKNOWN, ofHunt, false);
    }

    /** The same for a plain command, whose words are the arguments. */
    public static SavedRun ofCommand(List<String> words, Sandbox box, long seed, String trace, RunInputs inputs) {
        List<String> masked = SecretWords.of(words).masked();
        return new SavedRun(masked, seed, trace, List.of(), startOf(box), inputs, Rate.UNKNOWN, List.of(), false);
    }

    private static List<String> argumentsOf(SimulatedCase c) {
        Path file = CommandText.path(c.header().file().toAbsolutePath());
        boolean isBundled =
                c.header().file().toAbsolutePath().startsWith(c.repository().cases());
        var first = Stream.of(isBundled ? c.header().name() : file.toString(), "--seed", String.valueOf(c.seed()));
        List<String> arguments = Stream.of(
                        first,
                        c.flagsWithout().stream(),
                        c.options().simulation().variables().stream().flatMap(name -> Stream.of("--pass-env", name)))
                .flatMap(words -> words)
                .toList();
        return SecretWords.of(arguments).masked();
    }

    private static Map<String, String> startOf(Sandbox box) {
        Map<String, String> parts = new TreeMap<>();
        parts.put("the case's command line", String.join(" ", box.command()));
        parts.put("the working directory", box.directory().toString());
        box.environment().forEach((name, value) -> parts.put("the variable " + name, value));
        parts.replaceAll((_, text) -> Digests.sha256(Secrets.mask(text).getBytes(StandardCharsets.UTF_8)));
        return parts;
    }

    /** Notes in a hunt's saved run that it is {@link #repeated}. */
    public static void markRepeated(Path file) {
        SavedRun run = read(file);
        run.with(run.rate, true).write(file);
    }

    public SavedRun withArguments(UnaryOperator<List<String>> change) {
        return new SavedRun(
                change.apply(arguments), schedulerSeed, trace, failedChecks, start, inputs, rate, ofHunt, repeated);
    }

    SavedRun with(Rate measured, boolean isRepeated) {
        return new SavedRun(arguments, schedulerSeed, trace, failedChecks, start, inputs, measured, ofHunt, isRepeated);
    }

    void write(Path file) {
        ResultFile.keep(file, Json.indented(this));
    }

    /** The inputs that are new, changed or deleted. */
    public List<String> changesSince(SavedRun earlier) {
        return Stream.of(
                        changed(inputs.files(), earlier.inputs.files()),
                        changed(inputs.machine(), earlier.inputs.machine()),
                        changed(start, earlier.start),
                        changed(earlier.start, start),
                        changed(earlier.inputs.files(), inputs.files()).filter(file -> Files.notExists(Path.of(file))))
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    private static Stream<String> changed(Map<String, String> these, Map<String, String> others) {
        return these.keySet().stream().filter(name -> !these.get(name).equals(others.get(name)));
    }
}
