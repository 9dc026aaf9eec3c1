package history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import kit.Unchecked;

/** A trace in JSON, an array with an event on each line, and in TLA+. */
final class TraceFile {
    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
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
}
