///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A node that answers the others with errors counts as one that is away: a quorum of the rest writes and reads, and without one nothing is done.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN FailingPeer
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native s3 quorum faults
//CLAUSES 1 one-fails.* 3 back.get-is-right 4 both-fail.*-is-refused 6 back.refused-is-not-there again.* 11 one-fails.get-* one-fails.head-* 23 both-fail.get-lost-is-5xx 28 one-fails.get-lost-is-right

import static org.hamcrest.Matchers.*;

import fault.DiskFileRemoved;
import fault.Injected;
import http.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kit.Case;
import kit.Digests;
import systems.rimio.HeadOffer;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;

class FailingPeer {
    static void main(String[] args) {
        Case.run(args, FailingPeer::check);
    }

    private static final String BUCKET = "failing";
    private final Case c;
    private final RimioCluster cluster;
    private final RimioNode asked;
    private final int status;
    private final byte[] first;
    private final byte[] now;
    private final Map<String, String> words;

    FailingPeer(Case c, RimioCluster cluster, int status) {
        this.c = c;
        this.cluster = cluster;
        this.status = status;
        asked = cluster.node(1);
        first = c.bytes(500);
        now = c.bytes(600);
        words = Map.of(Digests.sha256(first), "first", Digests.sha256(now), "now");
    }

    static void check(Case c) {
        try (var cluster =
                Rimio.cluster(c).nodes(3).minWriteReplicas(2).relayed().start()) {
            for (int status : new int[] {500, 503}) {
                var run = new FailingPeer(c, cluster, status);
                c.step("one node answers the others " + status, run::one);
                c.step("two nodes do", run::both);
            }
        }
    }

    private String key(String name) {
        return status + "/" + name;
    }

    private String path(String name) {
        return BUCKET + "/" + key(name);
    }

    private void written(String... names) {
        for (String name : names)
            c.check("before.put-is-201", asked.blobs().put(path(name), first).status(), is(201));
    }

    private String told(RimioNode node, String name) {
        return word(node.blobs().get(path(name)));
    }

    private String word(Reply get) {
        if (get.status() == 404 || get.status() == 410) return "nothing";
        return get.status() >= 500 ? "5xx" : words.getOrDefault(Digests.sha256(get.body()), "what was never written");
    }

    /** Each way to write, by the name of its path, with what is read afterwards. */
    private Map<String, Supplier<Reply>> writes() {
        Map<String, Supplier<Reply>> all = new LinkedHashMap<>();
        all.put("put", () -> asked.blobs().put(path("put"), now, "w-put"));
        all.put("overwrite", () -> asked.blobs().put(path("overwrite"), now, "w-overwrite"));
        all.put("delete", () -> asked.blobs().delete(path("delete")));
        all.put("s3-put", () -> asked.s3().put(BUCKET, key("s3-put"), now));
        all.put("s3-overwrite", () -> asked.s3().put(BUCKET, key("s3-overwrite"), now));
        all.put("s3-delete", () -> asked.s3().delete(BUCKET, key("s3-delete")));
        return all;
    }

    /** The node that is asked has no bytes of it any more. */
    private Injected lose(String name) {
        return new DiskFileRemoved(asked.disk().onlyPart(cluster.slotOf(path(name)), path(name), 1)).in(c);
    }

    private static String left(String write) {
        return write.endsWith("delete") ? "nothing" : "now";
    }

    void one() {
        written("overwrite", "delete", "s3-overwrite", "s3-delete", "kept", "lost");
        try (var errors = cluster.node(2).answersErrors(status)) {
            writes().forEach((name, write) -> {
                c.check("one-fails." + name + "-is-done", write.get().status(), is(oneOf(200, 201, 204)));
                for (RimioNode node : List.of(asked, cluster.node(3)))
                    c.check("one-fails." + name + "-is-read", told(node, name), is(left(name)));
            });
            c.check("one-fails.get-is-right", told(asked, "kept"), is("first"));
            c.check("one-fails.head-is-right", asked.blobs().head(path("kept")).header("content-length"), is("500"));
            c.check(
                    "one-fails.get-unknown-is-404",
                    asked.blobs().get(path("unknown")).status(),
                    is(404));
            try (var lost = lose("lost")) {
                c.check("one-fails.get-lost-is-right", told(asked, "lost"), is("first"));
            }
        }
        for (String name : writes().keySet()) c.check("back.get-is-right", told(cluster.node(2), name), is(left(name)));
    }

    void both() {
        written("kept-2", "lost-2");
        String elsewhere = path("elsewhere");
        var offer = HeadOffer.meta(cluster.slotOf(elsewhere), elsewhere, 1, first);
        for (int node : new int[] {2, 3}) offer.withPartTo(cluster.node(node));
        byte[] refused = c.bytes(700);
        String again = path("again");
        try (var second = cluster.node(2).answersErrors(status);
                var third = cluster.node(3).answersErrors(status)) {
            c.check(
                    "both-fail.put-is-refused",
                    asked.blobs().put(again, refused, "w-again").status(),
                    is(503));
            c.check(
                    "both-fail.delete-is-refused",
                    asked.blobs().delete(path("kept")).status(),
                    is(503));
            c.check(
                    "both-fail.s3-put-is-refused",
                    asked.s3().put(BUCKET, key("s3-again"), refused).status(),
                    is(503));
            c.check(
                    "both-fail.s3-delete-is-refused",
                    asked.s3().delete(BUCKET, key("kept")).status(),
                    is(503));
            c.check("both-fail.get-is-right-or-5xx", told(asked, "kept-2"), is(oneOf("first", "5xx")));
            c.check("both-fail.get-elsewhere-is-5xx", told(asked, "elsewhere"), is("5xx"));
            try (var lost = lose("lost-2")) {
                c.check("both-fail.get-lost-is-5xx", told(asked, "lost-2"), is("5xx"));
            }
        }
        for (RimioNode node : cluster.nodes())
            c.check("back.refused-is-not-there", told(node, "s3-again"), is("nothing"));
        int slot = cluster.slotOf(again);
        c.check("again.is-done", asked.blobs().put(again, refused, "w-again").status(), is(oneOf(200, 201)));
        var holders = cluster.nodes().stream()
                .filter(node -> node.internal().head(slot, again).status() == 200);
        c.check("again.is-on-a-quorum", holders.count(), greaterThanOrEqualTo(2L));
        for (RimioNode node : cluster.nodes())
            c.check("again.is-read", node.blobs().get(again).body().length, is(700));
    }
}
