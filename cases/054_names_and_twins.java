///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Blobs whose names are easily taken for one another are blobs of their own, whatever is done to one of them.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN NamesAndTwins
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native s3
//CLAUSES 12 *.is-a-name-of-its-own *.path-is-echoed 33 *.is-the-s3-object bucket-*.lists-its-own-keys
//TIMEOUT 240

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import kit.Awkward;
import kit.Case;
import systems.rimio.NativeApi;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.s3.S3Document;

/** Other cases draw the same kinds of names, but not those that the target's ledger excuses here. */
class NamesAndTwins {
    static void main(String[] args) {
        Case.run(args, NamesAndTwins::check);
    }

    private static final String BUCKET = "names";
    private final Case c;
    private final RimioCluster cluster;
    private final Map<String, byte[]> left = new LinkedHashMap<>();

    NamesAndTwins(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            var run = new NamesAndTwins(c, cluster);
            for (Awkward.Name kind : Awkward.Name.values()) {
                String folder = BUCKET + "/" + kind.id() + "/";
                c.step(
                        kind.id() + ": a name and its twin are two blobs",
                        () -> run.pair(kind.id(), kind.after(folder), kind.twinAfter(folder)));
            }
            c.step("every node lists exactly the twins that are left", run::list);
            c.step("all nodes are killed, and each twin outlives it", run::restart);
            for (Awkward.Bucket kind : Awkward.Bucket.values())
                c.step(
                        kind.id() + ": a bucket and its twin are two buckets",
                        () -> run.buckets(kind.id(), kind.after(""), kind.twinAfter("")));
        }
    }

    private NativeApi on(int node) {
        return cluster.node(node).blobs();
    }

    void pair(String kind, String name, String twin) {
        byte[] first = written(kind, 1, name, 1);
        byte[] other = written(kind, 2, twin, 1);
        reads(kind, name, first);
        reads(kind, twin, other);
        byte[] newer = written(kind, 3, name, 2);
        reads(kind, name, newer);
        reads(kind, twin, other);
        c.check(kind + ".delete-answers-204", on(1).delete(name).status(), is(oneOf(204, 200)));
        for (var node : cluster.nodes())
            c.check(kind + ".is-deleted", node.blobs().get(name).status(), is(410));
        reads(kind, twin, other);
        left.put(twin, other);
    }

    private byte[] written(String kind, int node, String path, long generation) {
        byte[] body = c.bytes(40);
        Reply put = on(node).put(path, body);
        c.check(kind + ".put-answers-201", put.status(), is(201));
        c.check(kind + ".path-is-echoed", put.text("path"), is(path));
        c.check(kind + ".counts-its-own-generations", put.number("generation"), is(generation));
        return body;
    }

    private void reads(String kind, String path, byte[] body) {
        for (var node : cluster.nodes())
            c.check(kind + ".is-a-name-of-its-own", node.blobs().get(path).body(), sameBytes(body));
        c.check(
                kind + ".is-the-s3-object",
                cluster.node(2)
                        .s3()
                        .get(BUCKET, path.substring(BUCKET.length() + 1))
                        .body(),
                sameBytes(body));
    }

    void list() {
        for (var node : cluster.nodes()) {
            var paths = node.blobs()
                    .list("prefix", BUCKET + "/", "limit", "1000")
                    .json()
                    .path("items")
                    .findValuesAsText("path");
            c.check(
                    "list.names-each-twin-once",
                    paths,
                    is(new TreeSet<>(left.keySet()).stream().toList()));
        }
    }

    void restart() {
        cluster.nodes().forEach(RimioNode::kill);
        cluster.nodes().forEach(RimioNode::launch);
        cluster.awaitReady();
        for (var node : cluster.nodes())
            left.forEach((path, body) -> c.check(
                    "restarted.every-name-keeps-its-body",
                    node.blobs().get(path).body(),
                    sameBytes(body)));
    }

    /** One key is in both, one in the first alone. */
    void buckets(String kind, String bucket, String twin) {
        byte[] first = object(kind, bucket, "both");
        byte[] other = object(kind, twin, "both");
        object(kind, bucket, "one");
        for (var node : cluster.nodes()) {
            c.check(
                    kind + ".is-a-bucket-of-its-own",
                    node.s3().get(bucket, "both").body(),
                    sameBytes(first));
            c.check(
                    kind + ".twin-is-another-bucket",
                    node.s3().get(twin, "both").body(),
                    sameBytes(other));
            c.check(
                    kind + ".lists-its-own-keys",
                    S3Document.of(node.s3().list(bucket)).keys(),
                    is(List.of("both", "one")));
            c.check(
                    kind + ".twin-lists-its-own-keys",
                    S3Document.of(node.s3().list(twin)).keys(),
                    is(List.of("both")));
        }
    }

    private byte[] object(String kind, String bucket, String key) {
        byte[] body = c.bytes(40);
        c.check(
                kind + ".put-answers-200",
                cluster.node(1).s3().put(bucket, key, body).status(),
                is(200));
        return body;
    }
}
