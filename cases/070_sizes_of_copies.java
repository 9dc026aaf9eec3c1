///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Values of sizes at and beside the usual limits come back whole from each place that has a copy.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN SizesOfCopies
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS archive healing disk
//CLAUSES 19 repair.* 22 *.ranges-are-right 27 *archive.* 28 peer.* 36 s3.*
//TIMEOUT 240

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Reply;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import kit.Case;
import kit.Digests;
import systems.redis.RedisStore;
import systems.rimio.PartsImport;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.rimio.SlotDisk;
import systems.s3.S3Bucket;

/** Buffers, chunks and parts have sizes that are powers of two; a copy goes wrong at one of them, or just beyond. */
class SizesOfCopies {
    static void main(String[] args) {
        Case.run(args, SizesOfCopies::check);
    }

    private static final List<Integer> SIZES = List.of(1, 8193, 65_536, 700_001, 1 << 20, (2 << 20) - 1);
    private static final int PART = 4096;
    /** Parts 9 and 10 sort differently as text. */
    private static final List<Integer> IN_PARTS = List.of(PART, PART + 1, 2 * PART - 1, 2 * PART, 12 * PART - 1);

    private final Case c;
    private final RimioCluster cluster;

    SizesOfCopies(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster =
                Rimio.cluster(c).nodes(2).minWriteReplicas(1).totalSlots(1).start()) {
            var run = new SizesOfCopies(c, cluster);
            c.step("values of one part come from a peer, by a read and by a repair", run::fromPeer);
            c.step("values of several parts come from the disk, a peer and the archive", run::inParts);
        }
        try (var cluster = Rimio.cluster(c)
                .totalSlots(1)
                .archive("cb-070-" + RedisStore.uniqueNumber())
                .start()) {
            c.step("values come from an archive in Redis", () -> new SizesOfCopies(c, cluster).fromArchive("redis"));
        }
        try (var cluster =
                Rimio.cluster(c).totalSlots(1).archive(S3Bucket.embedded(c)).start()) {
            c.step("values come from an archive in S3", () -> new SizesOfCopies(c, cluster).fromArchive("s3"));
        }
    }

    private byte[] put(String path, int size) {
        byte[] body = c.bytes(size);
        c.require("put.is-201", cluster.node(1).blobs().put(path, body).status(), is(201));
        return body;
    }

    /** The last byte comes first, so that only the last part is fetched. */
    private void read(String from, RimioNode node, String path, byte[] body) {
        for (int first : new int[] {body.length - 1, Math.max(0, body.length - PART - 1)})
            c.check(
                    from + ".ranges-are-right",
                    node.blobs()
                            .getRange(path, "bytes=" + first + "-" + (body.length - 1))
                            .body(),
                    sameBytes(Arrays.copyOfRange(body, first, body.length)));
        c.check(from + ".is-whole", node.blobs().get(path).body(), sameBytes(body));
    }

    private void repair(String path) {
        cluster.node(2).internal().repair(0, cluster.node(1).id(), List.of(path), false);
    }

    void fromPeer() {
        RimioNode second = cluster.node(2);
        for (int size : SIZES) {
            String path = "whole/" + size;
            byte[] body = put(path, size);
            c.requireWithin(
                    Duration.ofSeconds(5),
                    "replica.is-whole",
                    () -> second.disk().holding(0, path),
                    is("meta 1 " + Digests.sha256(body)));
            second.disk().removeFiles(0, path);
            repair(path);
            c.check("repair.is-whole", second.disk().read(0, path, 1), sameBytes(body));
            cluster.node(1).disk().removeFiles(0, path);
            read("peer", cluster.node(1), path, body);
        }
    }

    void inParts() {
        String prefix = "cb-070-" + RedisStore.uniqueNumber() + "/";
        c.closeAtEnd(cluster.redis().owning(prefix + "*"));
        for (int size : IN_PARTS) {
            byte[] body = c.bytes(size);
            for (String way : List.of("read/", "repaired/")) PartsImport.of(cluster, way + size, body, PART);
            read("disk", cluster.node(1), "read/" + size, body);
            read("peer", cluster.node(2), "read/" + size, body);
            int last = Math.ceilDiv(size, PART);
            Reply part = cluster.node(1).s3().withQuery("GET", "read", "" + size, "partNumber=" + last);
            c.check("s3.last-part-is-right", part.body(), sameBytes(Arrays.copyOfRange(body, (last - 1) * PART, size)));
            repair("repaired/" + size);
            var files = SlotDisk.filesBelow(cluster.node(2).disk().generationFolder(0, "repaired/" + size, 1));
            c.check("repair.brings-each-part", files, hasSize(Math.ceilDiv(size, PART)));
            read("repair", cluster.node(2), "repaired/" + size, body);
            cluster.redis().set(prefix + size, body);
            String url = cluster.redis().url() + "/" + prefix + size;
            PartsImport.archived(cluster, "archived/" + size, size, Digests.sha256(body), PART, url);
            read("imported-archive", cluster.node(1), "archived/" + size, body);
        }
    }

    void fromArchive(String kind) {
        for (int size : SIZES) {
            byte[] body = put("whole/" + size, size);
            cluster.node(1).disk().removeFiles(0, "whole/" + size);
            read(kind + "-archive", cluster.node(1), "whole/" + size, body);
        }
    }
}
