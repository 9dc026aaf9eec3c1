package hunt.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import compile.FileGuard;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import kit.Digests;
import kit.Leftovers;
import kit.text.Json;
import kit.text.MaskedFiles;
import kit.text.ResultFile;

/** The corpus of one case and target. Files are replaced whole, and under a lock that ends with its process. */
public final class Corpus {
    /** Each format has its own folder, so that releases do not overwrite each other's files. */
    static final String FORMAT = "v1";

    static final int MAX_FINDINGS = 100;

    private static final String EXPLORED = "explored.json";
    private static final String FINDING = "finding-";
    private static final int HASH_CHARS = 16;
    private static final Duration LOCK_LIMIT = Duration.ofSeconds(30);
    private static final ObjectReader READER = Json.MAPPER
            .reader()
            .with(
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final Path folder;
    private final Consumer<String> warnings;
    private final Set<Path> damaged = ConcurrentHashMap.newKeySet();

    Corpus(Path folder, Consumer<String> warnings) {
        this.folder = folder;
        this.warnings = warnings;
    }

    public static Corpus in(Path root, String caseName, String target, Consumer<String> warnings) {
        return new Corpus(root.resolve(FORMAT).resolve(URLEncoder.encode(caseName + "-" + target, UTF_8)), warnings);
    }

    public Path folder() {
        return folder;
    }

    public Explored explored() {
        return read(folder.resolve(EXPLORED), Explored.class).orElse(Explored.NOTHING);
    }

    public List<KeptFinding> findings() {
        return findingFiles().stream()
                .flatMap(file -> read(file, KeptFinding.class).stream())
                .toList();
    }

    boolean hasDamagedFinding() {
        return findings().size() < findingFiles().size();
    }

    private List<Path> findingFiles() {
        return Leftovers.entries(folder).stream()
                .filter(file -> file.getFileName().toString().matches(FINDING + "\\w+\\.json"))
                .map(file -> Map.entry(file, file.toFile().lastModified()))
                .sorted(Map.Entry.<Path, Long>comparingByValue().thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    private <T> Optional<T> read(Path file, Class<T> type) {
        String problem = "it is null";
        try {
            JsonNode json = READER.readTree(Files.readAllBytes(file));
            if (type == KeptFinding.class && json instanceof ObjectNode fields) KeptFinding.complete(fields);
            T value = READER.treeToValue(json, type);
            if (value != null) return Optional.of(value);
        } catch (IOException e) {
            problem = e.toString().lines().findFirst().orElse("");
        }
        if (Files.exists(file) && damaged.add(file))
            warnings.accept("skipped the damaged file " + file + ": " + problem);
        return Optional.empty();
    }

    /** Merges these into what the folder has now, which other hunts may have changed. */
    public void add(Explored explored, List<KeptFinding> findings) throws IOException {
        Files.createDirectories(folder);
        try (var _ = FileGuard.hold(folder.resolve(".lock"), LOCK_LIMIT, "writes the corpus")) {
            for (KeptFinding finding : findings) {
                Path file = fileOf(finding);
                write(file, read(file, KeptFinding.class).map(finding::merge).orElse(finding));
            }
            if (!explored.equals(Explored.NOTHING)) write(folder.resolve(EXPLORED), explored.merge(explored()));
            prune();
        }
    }

    private Path fileOf(KeptFinding finding) {
        String hash = Digests.sha256(finding.identity().getBytes(UTF_8));
        return folder.resolve(FINDING + hash.substring(0, HASH_CHARS) + ".json");
    }

    private static void write(Path file, Object value) throws IOException {
        ResultFile.replace(file, MaskedFiles.masked(file, Json.indented(value)));
    }

    private void prune() throws IOException {
        List<Path> surplus = new ArrayList<>();
        if (findingFiles().size() > MAX_FINDINGS)
            findings().stream()
                    .sorted(Comparator.comparing(KeptFinding::failsMerge)
                            .thenComparingLong(KeptFinding::seenAt)
                            .reversed())
                    .skip(MAX_FINDINGS)
                    .forEach(finding -> surplus.add(fileOf(finding)));
        // the temporary files of writers that were killed
        Leftovers.entries(folder).stream()
                .filter(file -> file.getFileName().toString().matches("\\..*\\.json\\.\\d+-\\d+"))
                .forEach(surplus::add);
        for (Path file : surplus) Files.deleteIfExists(file);
    }
}
