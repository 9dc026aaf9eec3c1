package history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import history.TraceEvent.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kit.Unchecked;

/** A trace in JSON, an array with an event on each line, and in TLA+. */
final class TraceFile {
    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private TraceFile() {}

    private static ObjectNode json(TraceEvent event) {
        return JSON.valueToTree(event);
    }

    static void write(Path file, List<TraceEvent> events) {
        String lines = events.stream().map(e -> json(e).toString()).collect(Collectors.joining(",\n ", "[", "]\n"));
        Unchecked.run(() -> Files.writeString(file, lines));
    }

    /** As the module that TraceReplay.tla extends. Texts may hold anything, and are encoded as in a URL. */
    static String module(List<TraceEvent> events, int writeQuorum) {
        String trace = events.stream().map(TraceFile::record).collect(Collectors.joining(",\n  "));
        return "---- MODULE Recorded ----\nWriteQuorum == " + writeQuorum + "\nTrace == <<\n  " + trace + " >>\n====\n";
    }

    private static String record(TraceEvent event) {
        return json(event).properties().stream()
                .map(key -> key.getKey() + " |-> " + tla(key.getValue()))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    /** TLC's numbers end at 2^31-1. No generation of a legal trace is greater, so such a one is cut and stays wrong. */
    private static String tla(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> '"' + URLEncoder.encode(value.textValue(), StandardCharsets.UTF_8) + '"';
            case BOOLEAN -> value.toString().toUpperCase(Locale.ROOT);
            default -> "" + Math.min(value.longValue(), Integer.MAX_VALUE);
        };
    }

    static List<TraceEvent> read(Path file) {
        String where = "trace file " + file;
        List<TraceEvent> events = new ArrayList<>();
        try {
            JsonNode root = JSON.readTree(file.toFile());
            if (!root.isArray()) throw new IllegalArgumentException("expected an array of events");
            for (JsonNode event : root) {
                where = "trace file %s, event %d".formatted(file, events.size() + 1);
                events.add(event(event));
            }
            return List.copyOf(events);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(where + ": " + e.getMessage(), e);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(where + " is not JSON: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(where, e);
        }
    }

    /** Keys that no event has are left alone. Jackson would take "1" for 1, and say what is wrong in terms of Java. */
    private static TraceEvent event(JsonNode e) {
        if (!e.isObject()) throw new IllegalArgumentException("expected an object, found " + e.getNodeType());
        String number = "a whole number from 0 to ";
        return new TraceEvent(
                Kind.of(text(e, "kind")),
                text(e, "path"),
                text(e, "write_id"),
                text(e, "etag"),
                value(e, "generation", n -> n.isInt() || n.isLong(), number + Long.MAX_VALUE)
                        .longValue(),
                value(e, "committed_replicas", JsonNode::isInt, number + Integer.MAX_VALUE)
                        .intValue(),
                value(e, "quorum_reached", JsonNode::isBoolean, "true or false").booleanValue(),
                value(e, "from_cache", JsonNode::isBoolean, "true or false").booleanValue());
    }

    private static String text(JsonNode event, String key) {
        return value(event, key, JsonNode::isTextual, "a string").textValue();
    }

    private static JsonNode value(JsonNode event, String key, Predicate<JsonNode> fits, String expected) {
        JsonNode value = event.get(key);
        if (value == null) throw new IllegalArgumentException("key " + key + " is missing");
        if (fits.test(value)) return value;
        throw new IllegalArgumentException("key " + key + " is " + value + ", expected " + expected);
    }
}
