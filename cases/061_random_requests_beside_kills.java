///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION While nodes are killed and started at random, each operation by each interface is done on a quorum or refused, and read as a small model says.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN RandomRequestsBesideKills
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native s3 quorum faults random
//CLAUSES 1 *.read-is-right 3 missed.read-is-right 4 one-left.write-is-refused 6 sent-again.* 11 *.read-is-right 56 *.read-is-right
//TIMEOUT 300

import static org.hamcrest.Matchers.*;

import http.Reply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import kit.Case;
import kit.Digests;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.schedule.Owed;
import systems.schedule.RandomRun;
import systems.schedule.RandomRuns;
import systems.schedule.Standing;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

/** What is asked while all nodes run is judged by 060, 064 and 065. */
class RandomRequestsBesideKills {
    static void main(String[] args) {
        Case.run(args, RandomRequestsBesideKills::check);
    }

    private static final String BUCKET = "random";
    private static final Vocabulary WORDS = new Vocabulary(3, 10)
            .writes("small", "put", "size=0,100", "by=native,s3")
            .writes("large", "put", "size=1000000", "by=native,s3")
            .deletes("delete", "by=native,s3")
            .reads("get", "by=native,s3")
            .reads("head", "by=native,s3");

    private record Refused(String key, byte[] body, String id) {}

    private final Case c;
    private final RimioCluster cluster;
    private final String folder;
    private final Owed owed = new Owed();
    private int writes;
    /** PUTs that were refused, by the node that was asked. */
    private final Map<Integer, Refused> refused = new HashMap<>();
    /** Keys of which a node missed a write, or kept one that was refused. */
    private final Set<String> missed = new HashSet<>();

    RandomRequestsBesideKills(Case c, RimioCluster cluster, RandomRun run) {
        this.c = c;
        this.cluster = cluster;
        folder = run.name() + "/";
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            new RandomRuns(c, WORDS, 1).each(run -> {
                var judge = new RandomRequestsBesideKills(c, cluster, run);
                run.follow(cluster, judge::asked);
                for (RimioNode node : cluster.nodes()) if (!node.isAlive()) node.launch();
                cluster.awaitReady();
            });
        }
    }

    private void asked(Ask ask, Standing now) {
        RimioNode node = cluster.node(ask.number("node"));
        String key = folder + "k" + ask.number("key");
        boolean quorum = !now.serving().isEmpty();
        if (quorum && refused.containsKey(ask.number("node"))) again(node, refused.remove(ask.number("node")));
        switch (ask.operation()) {
            case "put" -> {
                byte[] body = c.bytes(ask.number("size"));
                String id = "w" + ++writes;
                Reply put = byS3(ask)
                        ? node.s3().put(BUCKET, key, body)
                        : node.blobs().put(path(key), body, id);
                written(ask, key, word(body), quorum, put);
                if (!quorum && !byS3(ask)) refused.put(ask.number("node"), new Refused(key, body, id));
            }
            case "delete" -> {
                Reply delete =
                        byS3(ask) ? node.s3().delete(BUCKET, key) : node.blobs().delete(path(key));
                written(ask, key, Owed.NOTHING, quorum, delete);
            }
            case "get" ->
                read(
                        key,
                        quorum,
                        word(
                                byS3(ask)
                                        ? node.s3().get(BUCKET, key)
                                        : node.blobs().get(path(key))));
            default -> {
                Reply head =
                        byS3(ask) ? node.s3().head(BUCKET, key) : node.blobs().head(path(key));
                String facts = head.header("content-length") + " "
                        + head.header("etag").replace("\"", "");
                read(key, quorum, head.status() == 200 ? facts : word(head));
            }
        }
    }

    /** The same write at the same node, once it can be done. */
    private void again(RimioNode node, Refused write) {
        missed.add(write.key);
        c.check(
                "sent-again.is-done",
                node.blobs().put(path(write.key), write.body, write.id).status(),
                is(oneOf(200, 201)));
        owed.has(write.key, word(write.body));
        c.check("sent-again.is-read", word(node.blobs().get(path(write.key))), is(word(write.body)));
    }

    private static boolean byS3(Ask ask) {
        return ask.option("by").equals("s3");
    }

    private static String path(String key) {
        return BUCKET + "/" + key;
    }

    private static String word(byte[] body) {
        return body.length + " " + Digests.sha256(body);
    }

    private static String word(Reply reply) {
        if (reply.status() == 404 || reply.status() == 410) return Owed.NOTHING;
        return reply.status() < 300 ? word(reply.body()) : reply.status() >= 500 ? "5xx" : "status " + reply.status();
    }

    private void written(Ask ask, String key, String value, boolean quorum, Reply reply) {
        if (cluster.nodes().stream().anyMatch(node -> !node.isAlive())) missed.add(key);
        String told = reply.status() < 300 ? "done" : word(reply);
        Set<String> right = owed.of(key).contains(value) ? Set.of("done", value) : Set.of("done"); // nothing to delete
        if (quorum) c.check(kind(key) + "." + ask.operation() + "-is-done", told, is(in(right)));
        else c.check("one-left.write-is-refused", told, is("5xx"));
        if (told.equals("done")) owed.has(key, value);
    }

    private String kind(String key) {
        return missed.contains(key) ? "missed" : "kept";
    }

    /** Without a quorum a node may refuse to tell. */
    private void read(String key, boolean quorum, String told) {
        boolean asked =
                !owed.of(key).contains(Owed.NOTHING) || cluster.nodes().stream().allMatch(RimioNode::isAlive);
        c.check(
                (asked ? kind(key) : "missed") + ".read-is-right",
                told,
                is(quorum ? in(owed.of(key)) : either(in(owed.of(key))).or(is("5xx"))));
    }
}
