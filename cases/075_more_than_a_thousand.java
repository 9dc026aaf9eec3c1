///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION An import, a list and the memory of write ids go on beyond a thousand entries.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN MoreThanAThousand
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS archive list
//CLAUSES 7 repeat.* 14 list.* 16 digests.* 25 import.* 41 s3-list.*
//TIMEOUT 240

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import com.fasterxml.jackson.databind.JsonNode;
import http.Reply;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Case;
import kit.Digests;
import systems.redis.RedisStore;
import systems.rimio.InternalApi;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioConfig;
import systems.rimio.RimioNode;
import systems.s3.S3Document;

/** Pages, batches and caches have limits such as 256, 500 and 1,024, and offsets grow by a digit at 1,000. */
class MoreThanAThousand {
    static void main(String[] args) {
        Case.run(args, MoreThanAThousand::check);
    }

    private static final int COUNT = 1030;
    private final Case c;
    private final RimioCluster cluster;
    private final RimioNode node;
    private final List<String> keys =
            IntStream.range(0, COUNT).mapToObj(i -> "k/" + i).sorted().toList();

    MoreThanAThousand(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        node = cluster.node(1);
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).totalSlots(1).prepare()) {
            var run = new MoreThanAThousand(c, cluster);
            c.step("the init scan takes them over, page by page", run::imported);
            c.step("both lists show them, page by page", run::listed);
            c.step("what sorts behind them is listed, and counts for the digests", run::behind);
            c.step("a write is repeated after as many others", run::repeated);
        }
    }

    void imported() {
        String list = "cb-075-" + RedisStore.uniqueNumber();
        RedisStore redis = cluster.redis();
        c.closeAtEnd(redis.owning(list + "*"));
        byte[] body = c.bytes(10);
        redis.set(list + "/object", body);
        redis.push(
                list,
                keys.stream()
                        .map(key -> InternalApi.object()
                                .put("path", "many/" + key)
                                .put("size_bytes", body.length)
                                .put("part_size", body.length / 2)
                                .put("etag", Digests.sha256(body))
                                .put("archive_url", redis.url() + "/" + list + "/object")
                                .toString())
                        .toArray(String[]::new));
        node.configure(cluster.config().withInitScan(new RimioConfig.InitScan(true, redis.url(), list, 100)));
        c.require("import.exits-0", node.init(), is(0));
        node.start();
        String last = "many/" + keys.getLast();
        c.check("import.has-the-last-one", node.blobs().get(last).body(), sameBytes(body));
        c.check(
                "import.counts-its-parts",
                node.internal().head(0, last).json().at("/meta/part_count").asInt(),
                is(2));
    }

    void listed() {
        JsonNode first = node.blobs().list("prefix", "many/", "limit", "1000").json();
        JsonNode rest = node.blobs()
                .list("prefix", "many/", "cursor", first.path("next_cursor").asText())
                .json();
        List<String> paths = Stream.of(first, rest)
                .flatMap(page -> page.findValuesAsText("path").stream())
                .toList();
        c.check(
                "list.is-complete",
                paths.size() + " paths, " + Set.copyOf(paths).size() + " different",
                is(COUNT + " paths, " + COUNT + " different"));
        S3Document page = S3Document.of(node.s3().list("many"));
        c.check("s3-list.has-a-thousand-first", page.keys().size(), is(1000));
        S3Document next =
                S3Document.of(node.s3().list("many", "continuation-token", page.text("NextContinuationToken")));
        c.check("s3-list.goes-on", next.keys(), is(keys.subList(1000, COUNT)));
    }

    void behind() {
        Map<String, String> before = node.healing(0).digests(1);
        node.blobs().put("many/z", c.bytes(10));
        c.check("digests.tell-the-last-path", node.healing(0).digests(1), is(not(before)));
        S3Document page = S3Document.of(node.s3().list("many", "delimiter", "/", "max-keys", "2"));
        c.check("s3-list.goes-on-behind-a-large-folder", page.keys(), contains("z"));
    }

    void repeated() {
        byte[] body = c.bytes(10);
        node.blobs().put("first", body, "w");
        for (String key : keys) node.blobs().put("others/" + key, new byte[0], "w-" + key);
        Reply again = node.blobs().put("first", body, "w");
        c.check("repeat.answers-as-before", again.status() + " g" + again.number("generation"), is("200 g1"));
    }
}
