package systems.products.ferrium;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import http.Http;
import http.Reply;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kit.text.Json;
import systems.kv.Answer;
import systems.kv.Request;

/**
 * The HTTP interface of one node (docs/contracts/key-value.md#http). @param scheme of the URLs of nodes in requests
 * about members
 */
record FerriumHttp(Http http, String scheme) {
    Answer ask(Request request) {
        return switch (request) {
            case Request.Put put -> written("Set", put.key(), put.value(), Answer.ok());
            case Request.Delete delete -> written("Delete", delete.key(), null, Answer.deleted(Optional.empty()));
            case Request.Get(String key) -> post("/read", Map.of("key", key), r -> read(r, key));
            case Request.LocalGet(String key) -> post("/read", Map.of("key", key, "local", true), r -> read(r, key));
            case Request.Initialize _ -> post("/init", Map.of(), r -> status(r, "initialized"));
            case Request.AddLearner l -> post("/add-learner", learner(l), r -> status(r, "learner added"));
            case Request.ChangeMembership change ->
                post("/change-membership", change.voters(), r -> status(r, "membership changed"));
            case Request.Exists _ -> Answer.rejected("HTTP has no exists");
            case Request.Batch _ -> Answer.rejected("HTTP has no batch");
        };
    }

    static ObjectNode write(String operation, String key, String value) {
        ObjectNode body = Json.MAPPER.createObjectNode();
        ObjectNode fields = body.putObject(operation).put("key", key);
        if (value != null) fields.put("value", value);
        return body;
    }

    private Map<String, Object> learner(Request.AddLearner l) {
        String url = scheme + "://" + l.address();
        return Map.of("node_id", l.id(), "rpc_addr", url, "api_addr", url);
    }

    /** @param success what it means */
    private Answer post(String path, Object body, Function<Reply, Answer> success) {
        Reply r = http.request("POST", path).json(Json.MAPPER.valueToTree(body)).send();
        if (r.status() == 200) return success.apply(r);
        String text = r.json().path("error").asText(r.text());
        return Answer.rejected(r.status() + " " + text.strip());
    }

    /** A success in other words than the contract's is no success. */
    private Answer written(String operation, String key, String value, Answer meaning) {
        return post("/write", write(operation, key, value),
            r -> r.json().asText("").equals(operation) ? meaning : Answer.unknown("200 with " + r.text()));
    }

    private static Answer status(Reply r, String word) { return r.json().path("status").asText("").equals(word) ? Answer.ok() : Answer.unknown("200 with " + r.text()); }

    private static Answer read(Reply r, String key) {
        JsonNode value = r.json().path("value");
        if (!r.json().path("key").asText().equals(key) || !value.isTextual() && !value.isNull()) return Answer.unknown("200 with " + r.text());
        return Answer.read(value.isNull() ? Optional.empty() : Optional.of(value.asText()));
    }
}
