package driver.yaml;

import driver.FaultModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.FileKinds;
import kit.text.ConfigNode;
import kit.text.PathPatterns;
import kit.text.Secrets;
import org.apache.commons.lang3.ObjectUtils;

/** Reads the values that YAML drivers of all kinds have. A node may be null where its key is optional. Internal. */
public final class DriverValues {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|([^\\s\"']+)|(\\s+)|.");
    private static final Pattern RELATIVE_PATH = Pattern.compile("(|[\\w.-]+=)(\\.\\.?/.*)");

    private DriverValues() {}

    public static FaultModel readFaultModel(Map<String, ConfigNode> faults) throws IOException {
        var model =
                new FaultModel(true, Set.copyOf(texts(faults.get("with"))), Set.copyOf(texts(faults.get("without"))));
        ConfigNode limit = faults.get("at-most-down");
        ConfigNode delay = faults.get("restored-after-seconds");
        for (String key : List.of("restored-after-seconds", "ask-restored"))
            if (limit == null && faults.containsKey(key)) throw faults.get(key).wrong("needs at-most-down");
        if (limit != null) model = model.atMostDown(number(limit, 1, 9));
        return delay == null ? model : model.restoredAfter(Duration.ofSeconds(number(delay, 0, 3600)));
    }

    public static int number(ConfigNode node, int least, int most) throws IOException {
        if (node.number() < least || node.number() > most) throw node.wrong("must be from " + least + " to " + most);
        return (int) node.number();
    }

    public static List<ConfigNode> children(ConfigNode node) throws IOException {
        return node == null || node.isNone()
                ? List.of()
                : List.copyOf(node.members(node.keys()).values());
    }

    public static List<String> texts(ConfigNode node) throws IOException {
        List<String> texts = new ArrayList<>();
        if (node != null && !node.isNone())
            for (ConfigNode entry : node.isList() ? node.list() : List.of(node)) texts.add(entry.text());
        return texts;
    }

    public static List<String> nonEmpty(ConfigNode node) throws IOException {
        if (texts(node).isEmpty()) throw node.wrong("needs at least one value");
        return texts(node);
    }

    /** Splits before placeholders are filled in, so that a value with spaces stays one argument. */
    public static List<String> words(ConfigNode node) throws IOException {
        if (node.isList()) return nonEmpty(node);
        if (node.text().isBlank()) throw node.wrong("is empty");
        List<String> words = new ArrayList<>();
        var word = new StringBuilder();
        for (var part = WORD.matcher(node.text().strip() + " "); part.find(); ) {
            String text = ObjectUtils.firstNonNull(part.group(1), part.group(2), part.group(3));
            if (text == null && part.group(4) == null) throw node.wrong("has a quote that is not closed");
            if (part.group().matches("&&|[|;<>]")) throw node.wrong("runs in no shell; write sh -c '...'");
            if (text != null) word.append(text);
            else {
                words.add(word.toString());
                word.setLength(0);
            }
        }
        return words;
    }

    public static void requirePathPatterns(ConfigNode node) throws IOException {
        if (texts(node).contains("")) throw node.wrong("has an empty pattern");
        try {
            var _ = new PathPatterns(texts(node));
        } catch (IOException e) {
            throw node.wrong("is wrong: " + e.getMessage());
        }
    }

    /** For an entry of {@code files}. */
    public static void requireInside(ConfigNode file) throws IOException {
        if (file.key().startsWith("/") || Path.of(file.key()).normalize().startsWith(".."))
            throw file.wrong("must be a path inside the node's folder");
    }

    /** Writes an entry of {@code files}. A script becomes executable. */
    public static void writeFile(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Secrets.keepAssignments(text);
        Files.writeString(file, text);
        if (text.startsWith("#!") && !file.toFile().setExecutable(true))
            throw new IOException("cannot make " + file + " executable");
    }

    /** Resolves ./file to a file beside the driver. */
    static String resolve(String word, Path driver) {
        Matcher relative = RELATIVE_PATH.matcher(word);
        if (!relative.matches() || !relative.group(1).isEmpty()) return word;
        Path file = driver.resolveSibling(relative.group(2)).normalize();
        return Files.isRegularFile(file) ? file.toString() : word;
    }

    /** The same, unless it is one of the node's own files, or a database of which the node needs a copy. */
    public static String resolveForNode(String word, Path driver, Set<String> ownFiles) {
        Matcher relative = RELATIVE_PATH.matcher(word);
        if (!relative.matches()) return word;
        Path named = Path.of(relative.group(2)).normalize();
        if (ownFiles.stream().anyMatch(name -> Path.of(name).normalize().equals(named)))
            return relative.group(1) + "{data}/" + named;
        boolean needsCopy = FileKinds.isDatabase(driver.resolveSibling(named)) && !named.startsWith("..");
        return needsCopy ? word : resolve(word, driver);
    }
}
