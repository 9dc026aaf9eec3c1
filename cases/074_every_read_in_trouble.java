///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Whatever is wrong at the peers to which a node turns, each read and repair gives the right bytes or an error.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN EveryReadInTrouble
//DEPS ../lib/Casebook.java
//SYSTEM rimio
//NEEDS redis
//TAGS native s3 healing disk faults
//CLAUSES 11 elsewhere.read-* 19 *.repair-stores-nothing *.repair-again-* 20 *.repair-counts-nothing
//CLAUSES 23 *.read-is-5xx 28 *.read-is-right *.read-again-is-right 39 elsewhere.condition-sees-it
//TIMEOUT 240

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import fault.DiskFileCorrupted;
import fault.DiskFileRemoved;
import fault.Injected;
import http.Reply;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import kit.Case;
import kit.Digests;
import kit.Leftovers;
import systems.rimio.HeadOffer;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.rimio.SlotDisk;

/** Node 1 is asked. It has lost the bytes of a value, or never heard of it. */
class EveryReadInTrouble {
    static void main(String[] args) { Case.run(args, EveryReadInTrouble::check); }

    private static final String BUCKET = "trouble";
    private static final List<String> READS = List.of("get", "range", "s3-get", "s3-range");
    private static final List<String> DAMAGES = List.of("changed", "cut", "emptied");
    private static final List<String> TROUBLES = List.of("lost", "changed", "cut", "emptied", "500", "503", "429");
    private final Case c;
    private final RimioCluster cluster;
    private final RimioNode asked;
    private final byte[] body;

    EveryReadInTrouble(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        asked = cluster.node(1);
        body = c.bytes(300);
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).totalSlots(1).relayed().start()) {
            var run = new EveryReadInTrouble(c, cluster);
            for (String trouble : TROUBLES) c.step("the copy of a peer, and then of both: " + trouble, () -> {
                for (int peer : List.of(2, 3)) run.oneCopy(trouble, cluster.node(peer));
                run.noCopy(trouble);
            });
            c.step("only peers know of the value, and they fail", run::elsewhere);
        }
    }

    private static String path(String key) { return BUCKET + "/" + key; }

    private Path own(String key) { return asked.disk().generationFolder(0, path(key), 1); }

    private void written(String key) {
        cluster.nodes().forEach(HeadOffer.meta(0, path(key), 1, body)::withPartTo);
        asked.disk().removeFiles(0, path(key));
    }

    private Injected broken(String trouble, RimioNode peer, String key) {
        Path part = peer.disk().onlyPart(0, path(key), 1);
        return switch (trouble) {
            case "lost" -> new DiskFileRemoved(part).in(c);
            case "changed" -> new DiskFileCorrupted(part, good -> c.bytes(good.length)).in(c);
            case "cut" -> new DiskFileCorrupted(part, good -> Arrays.copyOf(good, good.length - 1)).in(c);
            case "emptied" -> new DiskFileCorrupted(part, good -> new byte[0]).in(c);
            default -> peer.answersErrors(Integer.parseInt(trouble));
        };
    }

    private String read(String way, String key) {
        Reply reply = switch (way) {
            case "get" -> asked.blobs().get(path(key));
            case "range" -> asked.blobs().getRange(path(key), "bytes=0-299");
            case "head" -> asked.blobs().head(path(key));
            case "s3-get" -> asked.s3().get(BUCKET, key);
            case "s3-range" -> asked.s3().get(BUCKET, key, "range", "bytes=0-299");
            default -> asked.s3().head(BUCKET, key);
        };
        if (reply.status() >= 300) return reply.status() >= 500 ? "5xx" : "status " + reply.status();
        boolean right = way.endsWith("head") ? reply.etag().equals(Digests.sha256(body))
            : Arrays.equals(reply.body(), body);
        return right ? "right" : "wrong bytes";
    }

    void oneCopy(String trouble, RimioNode peer) {
        String key = trouble + "-at-" + peer.id();
        written(key);
        try (var _ = broken(trouble, peer, key)) {
            for (String way : READS) {
                c.check("one-copy.read-is-right", read(way, key), is("right"));
                Leftovers.deleteTree(own(key)); // the next read fetches it anew
            }
        }
    }

    /** A value that cannot be had is not one that is absent, and a failure is not remembered. */
    void noCopy(String trouble) {
        String id = DAMAGES.contains(trouble) ? "all-damaged" : "no-copy";
        written(trouble);
        try (var _ = broken(trouble, cluster.node(2), trouble); var _ = broken(trouble, cluster.node(3), trouble)) {
            for (String way : READS) c.check(id + ".read-is-5xx", read(way, trouble), is("5xx"));
            Reply repair = asked.internal().repair(0, cluster.node(2).id(), List.of(path(trouble)), false);
            c.check(id + ".repair-counts-nothing", repair.number("repaired_objects"), lessThanOrEqualTo(0L));
            c.check(id + ".repair-stores-nothing", SlotDisk.filesBelow(own(trouble)), empty());
        }
        asked.internal().repair(0, cluster.node(3).id(), List.of(path(trouble)), false);
        c.check(id + ".repair-again-brings-the-bytes", asked.disk().read(0, path(trouble), 1), sameBytes(body));
        for (String way : READS) c.check(id + ".read-again-is-right", read(way, trouble), is("right"));
    }

    void elsewhere() {
        for (String way : List.of("get", "head", "s3-get", "s3-head")) for (int status : List.of(500, 503, 429)) {
            String key = way + "-" + status;
            cluster.nodes().subList(1, 3).forEach(HeadOffer.meta(0, path(key), 1, body)::withPartTo);
            try (var _ = cluster.node(2).answersErrors(status); var _ = cluster.node(3).answersErrors(status)) {
                c.check("elsewhere.read-is-right-or-5xx", read(way, key), is(oneOf("5xx", "right")));
                Reply put = asked.s3().put(BUCKET, key, c.bytes(9), "if-none-match", "*");
                c.check("elsewhere.condition-sees-it", put.status(), either(is(412)).or(greaterThanOrEqualTo(500)));
            }
            c.check("elsewhere.read-again-is-right", read(way, key), is("right"));
        }
    }
}
