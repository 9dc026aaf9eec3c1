package probe;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import kit.UsageError;
import kit.cli.CommandText;
import org.apache.commons.lang3.StringUtils;

/** The functions of all probed nodes of a case, and those of them that have run. */
final class Catalog {
    private static final int SUGGESTIONS = 3;

    final JvmClasses classes = new JvmClasses();
    final SimulatedCatalog simulated = new SimulatedCatalog();
    final Set<String> reached = ConcurrentHashMap.newKeySet();
    /** The code of running servers. The short-lived tools of a start script are not among it. */
    final Set<FunctionTable> tables = ConcurrentHashMap.newKeySet();

    private final ElfImages images;
    /** If present, a program that starts gets only a drawn part of the traps for coverage. */
    Optional<RandomGenerator> coverageSample = Optional.empty();

    Catalog() {
        this(ElfImages.ofRealFiles());
    }

    Catalog(ElfImages images) {
        this.images = images;
    }

    /** Empty if the file cannot be read. */
    Optional<ElfImage> image(String path) {
        return images.at(path);
    }

    Map<String, String> ownFunctions() {
        Map<String, String> all = new HashMap<>();
        tables.forEach(table -> all.putAll(table.ownFunctions()));
        return all;
    }

    String describe(String function) {
        return tables.stream()
                .flatMap(table -> table.source(function).stream())
                .findFirst()
                .map(source -> function + " (" + source.substring(source.lastIndexOf('/') + 1) + ")")
                .orElse(function);
    }

    boolean hasLoaded(String function) {
        return tables.stream().anyMatch(table -> table.hasLoaded(function));
    }

    void require(String function) {
        if (tables.stream().anyMatch(table -> table.has(function))) return;
        // users leave the package out, so only the end of a longer name is compared
        String nearest = ownFunctions().keySet().stream()
                .map(name -> Map.entry(name, CommandText.edits(StringUtils.right(name, function.length()), function)))
                .sorted(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry::getKey))
                .limit(SUGGESTIONS)
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        throw new UsageError(
                "the server has no function '" + function + "', or it was inlined; the nearest are " + nearest);
    }
}
