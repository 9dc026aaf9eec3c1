package kit.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kit.TextFile;

/**
 * A value in a JSON or YAML file that people write. Texts are as they were typed, also where the format takes them for numbers, such as
 * version {@code 1.20} or commit {@code 12e4567}; what is wrong is told by key and line.
 *
 * @param value a text, a list or a map of such values; null for none
 * @param scalar a text of YAML with its type; else null
 */
public record ConfigNode(int line, String key, Object value, JsonNode scalar) {
    /** Parsed YAML files, by their text. Each case reads its ledger, and Rimio's takes 20 ms to parse. */
    private static final Map<String, ConfigNode> PARSED = new ConcurrentHashMap<>();

    public ConfigNode(int line, String key, Object value) {
        this(line, key, value, null);
    }

    static ConfigNode emptyFile(int line) {
        return new ConfigNode(line, "the file", null);
    }

    ConfigNode with(Object otherValue, JsonNode otherScalar) {
        return new ConfigNode(line, key, otherValue, otherScalar);
    }

    /** Reads within the limits of {@link YamlEvents}. An empty file gives a node without a value. */
    public static ConfigNode readYaml(Path file) throws IOException {
        var events = new YamlEvents(file);
        if (!PARSED.containsKey(events.text())) PARSED.put(events.text(), new YamlReader(events).read());
        return PARSED.get(events.text());
    }

    /** An empty file gives a node without a value. */
    public static ConfigNode readJson(Path file) throws IOException {
        try (JsonParser in = Json.MAPPER.createParser(TextFile.typed(file))) {
            if (in.nextToken() == null) return emptyFile(1);
            ConfigNode all = next(in, in.currentTokenLocation().getLineNr(), "the file");
            if (in.nextToken() != null)
                throw emptyFile(in.currentTokenLocation().getLineNr()).wrong("goes on after its end");
            return all;
        }
    }

    private static ConfigNode next(JsonParser in, int line, String key) throws IOException {
        if (in.currentToken() == JsonToken.START_OBJECT) {
            Map<String, ConfigNode> members = new LinkedHashMap<>();
            while (in.nextToken() != JsonToken.END_OBJECT) {
                String name = in.currentName();
                int at = in.currentTokenLocation().getLineNr();
                in.nextToken();
                ConfigNode member = next(in, at, name);
                if (members.put(name, member) != null) throw member.wrong("appears twice");
            }
            return new ConfigNode(line, key, members);
        }
        if (in.currentToken() == JsonToken.START_ARRAY) {
            List<ConfigNode> entries = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_ARRAY)
                entries.add(next(in, in.currentTokenLocation().getLineNr(), "an entry of " + key));
            return new ConfigNode(line, key, entries);
        }
        return new ConfigNode(line, key, in.currentToken() == JsonToken.VALUE_NULL ? null : in.getText());
    }

    /** What it has by its keys. @throws IOException when one of them is none of these */
    public Map<String, ConfigNode> members(Set<String> known) throws IOException {
        if (!(value instanceof Map<?, ?> map))
            throw wrong("is " + kind() + ", expected keys: " + String.join(", ", known));
        Map<String, ConfigNode> members = new LinkedHashMap<>();
        for (Object member : map.values()) {
            var m = (ConfigNode) member;
            if (!known.contains(m.key)) throw m.wrong("is an unknown key; choose from " + String.join(", ", known));
            members.put(m.key, m);
        }
        return members;
    }

    /** Of a group of keys, as they stand there. */
    public Set<String> keys() throws IOException {
        if (!(value instanceof Map<?, ?> map)) throw wrong("is " + kind() + ", expected keys");
        return map.keySet().stream().map(String.class::cast).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    public List<ConfigNode> list() throws IOException {
        if (!(value instanceof List<?> entries)) throw wrong("is " + kind() + ", expected a list");
        return entries.stream().map(ConfigNode.class::cast).toList();
    }

    /** As it was typed; empty for none. */
    public String text() throws IOException {
        if (value == null) return "";
        if (!(value instanceof String text)) throw wrong("is " + kind() + ", expected a text");
        return text;
    }

    /** The value with the types that it has in YAML. */
    public JsonNode json() throws IOException {
        if (scalar != null) return scalar;
        if (isNone()) return Json.MAPPER.nullNode();
        if (isList()) {
            ArrayNode array = Json.MAPPER.createArrayNode();
            for (ConfigNode entry : list()) array.add(entry.json());
            return array;
        }
        ObjectNode object = Json.MAPPER.createObjectNode();
        for (ConfigNode member : members(keys()).values()) object.set(member.key, member.json());
        return object;
    }

    public long number() throws IOException {
        try {
            return Long.parseLong(text().strip());
        } catch (NumberFormatException e) {
            throw wrong("is '" + text() + "', expected a whole number");
        }
    }

    public boolean flag() throws IOException {
        if (!Set.of("true", "false").contains(text())) throw wrong("is '" + text() + "', expected true or false");
        return text().equals("true");
    }

    public boolean isNone() {
        return value == null;
    }

    public boolean isList() {
        return value instanceof List;
    }

    /** Names line and key. */
    public IOException wrong(String what) {
        return new IOException("line " + line + ": " + key + " " + what);
    }

    private String kind() {
        return value == null
                ? "empty"
                : value instanceof String ? "a text" : value instanceof List ? "a list" : "a group of keys";
    }
}
