package deploy.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import driver.KeyValueServer;
import driver.Place;
import driver.Told;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A driver for etcd by its JSON gateway. It needs no library, as the lab reaches no registry. */
public class EtcdByJson implements KeyValueServer {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, Integer> members = new ConcurrentHashMap<>();

    @Override
    public List<String> command(Place node, List<Integer> ids) {
        String client = "http://" + node.at("client");
        String peer = "http://" + node.peer(node.id(), "peer");
        return List.of(
                node.program("etcd"),
                "--name",
                "n" + node.id(),
                "--data-dir",
                "" + node.folder(),
                "--listen-client-urls",
                client,
                "--advertise-client-urls",
                client,
                "--pre-vote",
                "--listen-peer-urls",
                peer,
                "--initial-advertise-peer-urls",
                peer,
                "--initial-cluster",
                ids.stream()
                        .map(id -> "n" + id + "=http://" + node.peer(id, "peer"))
                        .collect(joining(",")));
    }

    @Override
    public Told tell(Place node) throws Exception {
        JsonNode status = ask(node, "maintenance/status", Map.of());
        members.put(status.at("/header/member_id").asText(), node.id());
        Integer leader = members.get(status.path("leader").asText());
        return leader == null ? Told.noLeader() : Told.leader(leader);
    }

    @Override
    public Client connect(Place node) {
        return new Client() {
            @Override
            public void set(String key, String value) throws Exception {
                ask(node, "kv/put", Map.of("key", key.getBytes(UTF_8), "value", value.getBytes(UTF_8)));
            }

            @Override
            public Optional<String> get(String key) throws Exception {
                return Optional.ofNullable(ask(node, "kv/range", Map.of("key", key.getBytes(UTF_8)))
                                .get("kvs"))
                        .map(found -> new String(
                                Base64.getDecoder().decode(found.at("/0/value").asText()), UTF_8));
            }

            @Override
            public boolean delete(String key) throws Exception {
                return ask(node, "kv/deleterange", Map.of("key", key.getBytes(UTF_8)))
                        .has("deleted");
            }
        };
    }

    private static JsonNode ask(Place node, String path, Map<String, byte[]> body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://" + node.at("client") + "/v3/" + path))
                .POST(HttpRequest.BodyPublishers.ofString(kit.text.Json.line(body)))
                .build();
        var answer = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) throw new IOException(answer.body());
        return kit.text.Json.MAPPER.readTree(answer.body());
    }
}
