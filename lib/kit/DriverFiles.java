package kit;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.regex.Pattern;
import kit.text.ConfigNode;

/** Tells Java drivers, YAML drivers and their ledgers apart. */
public final class DriverFiles {
    private static final String YAML = "(?i)\\.ya?ml$";
    private static final Map<String, String> INTERFACES = new TreeMap<>(Map.of(
            "custom",
            "YamlCustom",
            "engine",
            "EmbeddedServer",
            "key-value",
            "KeyValueServer",
            "log",
            "LogServer",
            "queue",
            "QueueServer",
            "locks",
            "CoordinationServer",
            "sql",
            "SqlServer",
            "system",
            "SystemFile"));

    private DriverFiles() {}

    public static boolean isYaml(Path driver) {
        return Pattern.compile(YAML).matcher(driver.toString()).find();
    }

    /** Whether the file is a driver for this interface. */
    public static boolean isOfKind(Path driver, Class<?> kind, Repository repository) throws IOException {
        if (isYaml(driver)) return INTERFACES.get(kind(driver)).equals(kind.getSimpleName());
        if (!Files.isRegularFile(driver)) throw new IOException("it is not a file");
        return ServiceLoader.load(DriverInspector.class, DriverInspector.class.getClassLoader())
                .findFirst()
                .orElseThrow()
                .isSubtype(driver, kind, repository);
    }

    /** The {@code kind} of a YAML driver. */
    public static String kind(Path driver) throws IOException {
        ConfigNode root = read(driver);
        ConfigNode kind = root.members(root.keys()).get("kind");
        if (kind == null && root.keys().contains("rows"))
            throw new IOException("it is a ledger of known failures, and not a driver");
        if (kind == null) throw new IOException("it needs the key kind, one of " + INTERFACES.keySet());
        if (!INTERFACES.containsKey(kind.text())) throw kind.wrong("must be one of " + INTERFACES.keySet());
        return kind.text();
    }

    public static ConfigNode read(Path driver) throws IOException {
        try {
            return ConfigNode.readYaml(driver);
        } catch (JsonProcessingException e) {
            throw new IOException(
                    e.getOriginalMessage().strip()
                            + "\nYAML needs quotes around a value that begins with { or contains ': '",
                    e);
        }
    }

    /** NAME.ledger.yaml beside the driver, unless a ledger has the older name NAME.yaml. */
    public static Path ledger(Path driver, String target) {
        String name = target.replaceFirst(YAML, "");
        Path plain = driver.toAbsolutePath().resolveSibling(name + ".yaml");
        boolean taken = isYaml(driver)
                || Unchecked.orElse(false, () -> read(plain).keys().contains("kind"));
        return taken || !Files.exists(plain) ? plain.resolveSibling(name + ".ledger.yaml") : plain;
    }
}
