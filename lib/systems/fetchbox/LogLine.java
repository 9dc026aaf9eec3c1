package systems.fetchbox;

import com.fasterxml.jackson.databind.JsonNode;
import http.Reply;
import java.util.ArrayList;
import java.util.List;
import kit.Unchecked;
import kit.text.Json;

/** One entry of a job's log as the operator API tells it. */
public record LogLine(JsonNode json) {
    public String resourceId() { return json.path("resource_id").asText(); }

    public String level() { return json.path("level").asText(); }

    public long offset() { return json.path("offset").asLong(-1); }

    /** Message and values of all fields, for checks on what it names: how fields are called is not specified. */
    public String words() {
        var words = new StringBuilder(json.path("message").asText());
        json.path("fields").forEach(value -> words.append(' ').append(value.asText()));
        return words.toString();
    }

    /** Of server-sent events, or of a JSON array; none of anything else. */
    static List<LogLine> of(Reply reply) {
        List<LogLine> lines = new ArrayList<>();
        if (reply.json().isArray()) reply.json().forEach(entry -> lines.add(new LogLine(entry)));
        for (String line : reply.text().split("\n")) if (line.startsWith("data:")) lines.add(new LogLine(parsed(line.substring("data:".length()))));
        return lines;
    }

    /** A missing node where it is no JSON. */
    static JsonNode parsed(String text) {
        return Unchecked.orElse(Json.MAPPER.missingNode(), () -> Json.MAPPER.readTree(text));
    }
}
