///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION However often requests are done or refused, they leave no open file, thread, memory or temporary file behind.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN NothingLeftBehind
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native s3 leaks
//CLAUSES 61 equal-work.* disk.no-temporary-file
//TIMEOUT 420

import static org.hamcrest.Matchers.*;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Case;
import systems.redis.RedisStore;
import systems.rimio.InternalApi;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.rimio.SlotDisk;

class NothingLeftBehind {
    static void main(String[] args) {
        Case.run(args, NothingLeftBehind::check);
    }

    private static final String BUCKET = "left";
    private static final Pattern TEMPORARY = Pattern.compile("(?i).*[./_-](tmp|temp|partial)([./_-].*)?");
    private final Case c;
    private final RimioCluster cluster;
    private final byte[] body;
    private final int slot;
    private int turns;

    NothingLeftBehind(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        body = c.bytes(300_000);
        slot = cluster.slotOf(BUCKET + "/kept");
        for (String key : List.of("kept", "gone")) cluster.node(1).s3().put(BUCKET, key, body);
        cluster.node(1).s3().delete(BUCKET, "gone");
    }

    static void check(Case c) {
        var wanted = Rimio.cluster(c)
                .nodes(3)
                .minWriteReplicas(2)
                .totalSlots(1)
                .relayed()
                .registry(RedisStore.own(c));
        try (var cluster = wanted.archive("archive").start()) {
            var run = new NothingLeftBehind(c, cluster);
            c.step("the same requests, again and again", () -> cluster.judgeLeaks(run::turn));
            c.step("the same while the peers fail, and then the archive", run::besideFailures);
            c.step("their temporary files are gone", run::files);
        }
    }

    /** One turn reads, writes and is refused by each interface. A leaked body must be large enough to show. */
    private void turn() {
        RimioNode node = cluster.node(1);
        reads(node);
        refused(node, node.internal());
        writes(node, body);
        node.internal().repair(slot, cluster.node(2).id(), List.of(BUCKET + "/kept"), false);
        node.healing(slot).heads();
        node.disk().removeFiles(slot, BUCKET + "/kept"); // the next turn fetches it
    }

    private void writes(RimioNode node, byte[] value) {
        node.blobs().put(BUCKET + "/changed", new byte[9], "w" + ++turns);
        node.blobs().put(BUCKET + "/changed", value, "w" + turns);
        node.s3().put(BUCKET, "changed", value);
        node.blobs().delete(BUCKET + "/changed");
    }

    void besideFailures() throws Exception {
        RimioNode node = cluster.node(1);
        Case.Work turn = () -> {
            writes(node, new byte[9]);
            for (String key : List.of("kept", "unknown")) node.blobs().get(BUCKET + "/" + key);
            node.internal().repair(slot, cluster.node(2).id(), List.of(BUCKET + "/kept"), false);
        };
        cluster.node(3).kill();
        cluster.archive().remove(BUCKET + "/kept", 1);
        try (var _ = cluster.node(2).answersErrors(500);
                var redis = cluster.redis().connect()) {
            cluster.judgeLeaks(turn);
            redis.configSet("min-replicas-to-write", "1"); // so it refuses each write
            cluster.judgeLeaks(turn);
            redis.configSet("min-replicas-to-write", "0");
            cluster.archive().shut();
            cluster.judgeLeaks(turn);
            cluster.archive().open();
        }
    }

    private void reads(RimioNode node) {
        for (String key : List.of("kept", "gone")) {
            node.blobs().get(BUCKET + "/" + key);
            node.blobs().head(BUCKET + "/" + key);
            node.s3().get(BUCKET, key);
            node.s3().head(BUCKET, key);
        }
        node.blobs().getRange(BUCKET + "/kept", "bytes=0-9");
        node.blobs().list("prefix", BUCKET);
        node.blobs().list("limit", "1", "include_deleted", "true");
        node.s3().list(BUCKET, "delimiter", "/");
        node.s3().list(BUCKET, "max-keys", "1");
    }

    private void refused(RimioNode node, InternalApi internal) {
        node.blobs().getRange(BUCKET + "/kept", "bytes=400000-400009");
        node.blobs().get("../up");
        node.s3().get(BUCKET, "kept", "if-match", "\"0\"");
        node.s3().put(BUCKET, "kept", body, "if-none-match", "*");
        node.s3().put(BUCKET, "kept", body, "content-md5", "AAAAAAAAAAAAAAAAAAAAAA==");
        internal.putPart(slot, "0".repeat(64), BUCKET + "/kept", 9, 0, body);
        internal.part(slot, BUCKET + "/kept", 9, 0);
    }

    void files() {
        for (RimioNode node : cluster.nodes()) {
            Stream<String> all = SlotDisk.filesBelow(node.disk().folder()).stream();
            c.check(
                    "disk.no-temporary-file",
                    all.filter(TEMPORARY.asMatchPredicate()).toList(),
                    is(empty()));
        }
    }
}
