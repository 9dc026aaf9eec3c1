package systems.products.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import driver.KeyValueServer;
import driver.KeyValueServer.Versioned;
import driver.NotTaken;
import http.Http;
import http.NoAnswer;
import http.Reply;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kit.text.Json;

/**
 * The requests of a hunt to one node's JSON gateway.
 *
 * @param versionField "version" or "mod_revision"
 * @param inTransactions whether single requests are wrapped in transactions, which etcd applies by other code
 */
record EtcdClient(Http http, String versionField, boolean inTransactions) implements KeyValueServer.Client {
    JsonNode post(String path, Object body) throws IOException, NotTaken {
        try {
            Reply reply = http.request("POST", "/v3/" + path)
                    .json(Json.MAPPER.valueToTree(body))
                    .send();
            if (reply.status() != 200) throw new IOException(reply.status() + " " + reply.text());
            return reply.json();
        } catch (NoAnswer e) {
            if (e.getCause() instanceof ConnectException) throw new NotTaken(e.getMessage());
            throw e;
        }
    }

    private JsonNode single(String kind, ObjectNode request) throws IOException, NotTaken {
        if (!inTransactions) return post("kv/" + kind.replace("_", ""), request);
        return post("kv/txn", Map.of("success", List.of(Map.of("request_" + kind, request))))
                .requiredAt("/responses/0/response_" + kind);
    }

    @Override
    public void set(String key, String value) throws Exception {
        single("put", EtcdDriver.pair(key, value));
    }

    @Override
    public boolean delete(String key) throws Exception {
        return single("delete_range", EtcdDriver.key(key)).has("deleted");
    }

    @Override
    public Optional<String> get(String key) throws Exception {
        return getVersioned(key, false).map(Versioned::value);
    }

    @Override
    public Optional<String> getLocally(String key) throws Exception {
        return getVersioned(key, true).map(Versioned::value);
    }

    @Override
    public Optional<Versioned> getVersioned(String key, boolean locally) throws Exception {
        JsonNode found = single("range", EtcdDriver.key(key).put("serializable", locally))
                .at("/kvs/0");
        return found.isMissingNode() ? Optional.empty() : Optional.of(versioned(found));
    }

    @Override
    public Map<String, Versioned> scanLocally(String prefix) throws Exception {
        ObjectNode range = EtcdDriver.key(prefix)
                .put("range_end", (prefix + Character.MAX_VALUE).getBytes(UTF_8))
                .put("serializable", true);
        return Json.values(single("range", range).path("kvs"))
                .collect(Collectors.toMap(pair -> decoded(pair.path("key")), this::versioned));
    }

    private Versioned versioned(JsonNode pair) {
        return new Versioned(
                decoded(pair.path("value")), pair.path(versionField).asLong());
    }

    private static String decoded(JsonNode bytes) {
        return new String(Base64.getDecoder().decode(bytes.asText()), UTF_8);
    }

    @Override
    public void setAll(Map<String, String> pairs) throws Exception {
        post("kv/txn", Map.of("success", puts(pairs)));
    }

    @Override
    public boolean compareAndSet(String key, String expected, String value) throws Exception {
        var comparison = List.of(EtcdDriver.pair(key, expected).put("target", "VALUE"));
        return post("kv/txn", Map.of("compare", comparison, "success", puts(Map.of(key, value))))
                .path("succeeded")
                .asBoolean();
    }

    private static List<?> puts(Map<String, String> pairs) {
        return pairs.entrySet().stream()
                .map(pair -> Map.of("request_put", EtcdDriver.pair(pair.getKey(), pair.getValue())))
                .toList();
    }
}
