package driver.yaml;

import driver.FaultModel;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.Digests;
import kit.DriverFiles;
import kit.FileVersion;
import kit.TextFile;
import kit.text.ConfigNode;

/** A YAML driver as it is written. The constructor finds each mistake, so that the other methods throw none. */
final class DriverFile {
    private static final List<String> COMMON_KEYS = List.of(
            "kind",
            "command",
            "restart-command",
            "env",
            "files",
            "ports",
            "peer-ports",
            "members",
            "settings",
            "ready",
            "faults",
            "features",
            "refuses-root",
            "archive",
            "release",
            "version-command");
    private static final List<String> ENGINE_KEYS = List.of(
            "kind",
            "command",
            "env",
            "files",
            "settings",
            "faults",
            "guarantees",
            "archive",
            "release",
            "version-command");
    private static final List<String> NODE_COMMANDS = List.of("command", "restart-command");
    private static final Set<String> ENGINE_FAULT_KEYS = Set.of("with", "without");
    private static final Set<String> FAULT_KEYS =
            Set.of("with", "without", "at-most-down", "restored-after-seconds", "ask-restored");
    private static final Map<String, List<String>> KEYS_OF_KIND = Map.of(
            "custom",
            List.of(
                    "client",
                    "nodes",
                    "operations",
                    "model",
                    "invariant",
                    "actions",
                    "writes-per-object",
                    "single-object"),
            "key-value",
            List.of("client", "nodes", "single-leader"),
            "log",
            List.of("client", "nodes"),
            "queue",
            List.of("client", "nodes"),
            "locks",
            List.of("client", "nodes"),
            "sql",
            List.of("url", "nodes", "single-leader", "isolation"));

    final Path path;
    final String kind;
    final List<String> ports;
    final List<String> peerPorts;
    final Map<String, List<String>> settings = new LinkedHashMap<>();
    final FaultModel faultModel;
    final boolean asksRestored;
    final String release;
    final int nodes;
    final boolean singleLeader;
    final boolean refusesRoot;
    private final Map<String, ConfigNode> keys;
    private final Map<String, List<String>> commands = new HashMap<>();
    private final Map<String, Map<String, String>> maps = new HashMap<>();

    DriverFile(Path file) throws IOException {
        path = file.toAbsolutePath().normalize();
        kind = DriverFiles.kind(file);
        boolean engine = kind.equals("engine");
        keys = engine ? readEngineKeys(file) : readServerKeys(file, kind);
        keys.values().removeIf(ConfigNode::isNone);
        String needed = switch (kind) {
            case "engine" -> "command";
            case "sql" -> "url";
            default -> "client";
        };
        if (!has(needed)) throw new IOException("the key " + needed + " is missing");
        ports = has("ports") ? DriverValues.nonEmpty(keys.get("ports")) : List.of("client");
        peerPorts = has("peer-ports") || kind.equals("sql") || engine
                ? DriverValues.texts(keys.get("peer-ports"))
                : List.of("peer");
        for (ConfigNode setting : children("settings")) settings.put(setting.key(), DriverValues.nonEmpty(setting));
        nodes = has("nodes") ? DriverValues.number(keys.get("nodes"), 1, 9) : 3;
        singleLeader = !has("single-leader") || keys.get("single-leader").flag();
        refusesRoot = has("refuses-root") && keys.get("refuses-root").flag();
        Map<String, ConfigNode> faults =
                has("faults") ? keys.get("faults").members(engine ? ENGINE_FAULT_KEYS : FAULT_KEYS) : Map.of();
        faultModel = DriverValues.readFaultModel(faults);
        asksRestored =
                faults.containsKey("ask-restored") && faults.get("ask-restored").flag();
        if (asksRestored && !has("client")) throw faults.get("ask-restored").wrong("needs a client program");
        release = has("release") ? keys.get("release").text() : "";
        if (has("release") && has("version-command"))
            throw keys.get("release").wrong("cannot be combined with version-command");
        readTemplates();
        DriverValues.requirePathPatterns(keys.get("archive"));
        Template.keepSecrets(TextFile.typed(file));
    }

    private static Map<String, ConfigNode> readServerKeys(Path file, String kind) throws IOException {
        Set<String> known = new LinkedHashSet<>(COMMON_KEYS);
        known.addAll(KEYS_OF_KIND.get(kind));
        return DriverFiles.read(file).members(known);
    }

    private static Map<String, ConfigNode> readEngineKeys(Path file) throws IOException {
        ConfigNode root = DriverFiles.read(file);
        for (ConfigNode entry : root.members(root.keys()).values()) {
            boolean ofServer = COMMON_KEYS.contains(entry.key())
                    || KEYS_OF_KIND.values().stream().anyMatch(known -> known.contains(entry.key()));
            if (ofServer && !ENGINE_KEYS.contains(entry.key()))
                throw entry.wrong("is for servers; an engine is one program with the keys " + ENGINE_KEYS);
        }
        return root.members(new LinkedHashSet<>(ENGINE_KEYS));
    }

    private void readTemplates() throws IOException {
        for (String key : List.of("members", "env", "files")) {
            maps.put(key, new LinkedHashMap<>());
            for (ConfigNode entry : children(key)) maps.get(key).put(entry.key(), entry.text());
        }
        for (String key : List.of("command", "restart-command", "client", "model", "invariant", "version-command")) {
            List<String> words = has(key) ? DriverValues.words(keys.get(key)) : List.of();
            commands.put(
                    key,
                    words.stream()
                            .map(word -> NODE_COMMANDS.contains(key)
                                    ? DriverValues.resolveForNode(
                                            word, path, map("files").keySet())
                                    : DriverValues.resolve(word, path))
                            .toList());
        }
        Placeholders.requireDistinctNames(this);
        for (String key : maps.keySet())
            for (ConfigNode entry : children(key))
                Placeholders.validate(this, entry, entry.text(), !key.equals("members"));
        for (String key : NODE_COMMANDS)
            Placeholders.validate(this, keys.get(key), String.join(" ", command(key)), true);
        for (String key : List.of("ready", "url"))
            if (has(key))
                Placeholders.validate(this, keys.get(key), keys.get(key).text(), false);
        if (has("ready") && !text("ready").startsWith("http://"))
            throw keys.get("ready").wrong("must be a URL such as http://{client}/health");
        if (has("url") && !text("url").matches("jdbc:(postgresql|mariadb):.*"))
            throw keys.get("url").wrong("must begin with jdbc:postgresql: or jdbc:mariadb:");
        for (ConfigNode file : children("files")) DriverValues.requireInside(file);
    }

    boolean has(String key) {
        return keys.containsKey(key);
    }

    /** Returns null if the key is absent. */
    ConfigNode node(String key) {
        return keys.get(key);
    }

    String text(String key) {
        return (String) keys.get(key).value();
    }

    List<String> command(String key) {
        return commands.get(key);
    }

    Map<String, String> map(String key) {
        return maps.get(key);
    }

    /** The values of a key, each of which must be an allowed one. */
    List<String> among(String key, List<String> allowed) throws IOException {
        List<String> values = DriverValues.texts(keys.get(key));
        for (String value : values)
            if (!allowed.contains(value)) throw keys.get(key).wrong("has '" + value + "', which is none of " + allowed);
        return values;
    }

    /** Changes with the driver, and with the files that its commands name. */
    String fingerprint() {
        var named = commands.values().stream()
                .flatMap(List::stream)
                .map(word -> path.resolveSibling(word.replace("{here}", ".")).toFile())
                .filter(File::isFile);
        return Digests.sha256(
                        (path.toString() + keys + named.map(FileVersion::of).toList()).getBytes(StandardCharsets.UTF_8))
                .substring(0, 16);
    }

    private List<ConfigNode> children(String key) throws IOException {
        return DriverValues.children(keys.get(key));
    }
}
