///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A watcher of etcd 3.5.5 that begins at the revision of a deletion is not told of it, if older revisions were dropped up to there. 3.5.16 tells it.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN EtcdMissedDeletion
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 200
//MEMORY_MIB 400

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.SetupError;
import systems.KeyValue;
import systems.kv.Api;
import systems.kv.KvNode;
import systems.published.Program;
import systems.published.Releases;

/** Source: https://github.com/etcd-io/etcd/issues/18089. Whoever keeps a copy by such a watch keeps what was deleted, for ever. Mended in 3.5.16. */
class EtcdMissedDeletion {
    static void main(String[] args) {
        Case.run(args, EtcdMissedDeletion::check);
    }

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int READ_LIMIT_MS = 10_000;
    private final KvNode node;

    private EtcdMissedDeletion(KvNode node) {
        this.node = node;
    }

    static void check(Case c) {
        new Releases("3.5.5", "3.5.16").of(Program.ETCD).judge(c, run -> {
            try (var cluster = KeyValue.cluster(c)
                    .named(run.name())
                    .nodes(1)
                    .etcd(Program.ETCD.of(run.release()))
                    .start()) {
                return new EtcdMissedDeletion(cluster.node(1)).missed();
            }
        });
    }

    private Optional<String> missed() {
        ask("kv/put", key().put("value", coded("old")));
        long deleted = ask("kv/deleterange", key());
        ask("kv/put", key().put("value", coded("new")));
        ask("kv/compaction", JSON.createObjectNode().put("revision", deleted).put("physical", true));
        List<String> told = changesSince(deleted);
        return told.equals(List.of("DELETE", "PUT"))
                ? Optional.empty()
                : Optional.of("a watcher is told " + told + " of a deletion and a new value");
    }

    private static String coded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectNode key() {
        return JSON.createObjectNode().put("key", coded("user"));
    }

    /** Returns the revision that the store has then. */
    private long ask(String what, ObjectNode body) {
        JsonNode answer = node.raw()
                .post("/v3/" + what, body.toString().getBytes(StandardCharsets.UTF_8))
                .header("content-type", "application/json")
                .send()
                .json();
        long revision = answer.path("header").path("revision").asLong();
        if (revision == 0) throw new SetupError("etcd does not take " + what + ": " + answer);
        return revision;
    }

    /** What a watcher is told first who wants everything from this revision on. */
    private List<String> changesSince(long revision) {
        ObjectNode wanted = JSON.createObjectNode().set("create_request", key().put("start_revision", revision));
        try {
            var connection = URI.create("http://" + node.address(Api.HTTP) + "/v3/watch")
                    .toURL()
                    .openConnection();
            connection.setReadTimeout(READ_LIMIT_MS);
            connection.setDoOutput(true);
            connection.getOutputStream().write(wanted.toString().getBytes(StandardCharsets.UTF_8));
            List<String> changes = new ArrayList<>();
            try (var lines =
                    new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
                while (changes.isEmpty())
                    JSON.readTree(lines.readLine())
                            .path("result")
                            .path("events")
                            .forEach(event -> changes.add(event.path("type").asText("PUT"))); // a default is left out
            }
            return changes;
        } catch (IOException e) {
            throw new SetupError("etcd tells a watcher nothing: " + e.getMessage(), e);
        }
    }
}
