///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Writes and deletes in any order, with each pair of sizes, options, states and nodes, leave on all nodes what a small model says.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN RandomWrites
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native s3 random
//CLAUSES 1 *.is-read-everywhere 7 repeat.* 39 refused.* damaged.*
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import http.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kit.Case;
import kit.Digests;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.schedule.RandomRun;
import systems.schedule.RandomRuns;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

/** All nodes run. What is asked beside kills is judged by 061, lists by 064, and the options of reads by 065. */
class RandomWrites {
    static void main(String[] args) {
        Case.run(args, RandomWrites::check);
    }

    private static final String BUCKET = "random";
    private static final int LARGE = 1 << 20;
    private static final Vocabulary WORDS = new Vocabulary(3)
            .writes("small", "put", "size=0,1,4096,65537", "by=native,write-id,s3,s3-if,s3-md5,s3-if-md5")
            .writes("large", "put", "size=1048576,2097152", "by=native,s3-if-md5")
            .deletes("delete", "by=native,s3")
            .reads(
                    "refused",
                    "by=s3-match,s3-none-match,s3-if-and-none-match",
                    "digest=none,right",
                    "etag=one-digit,shorter,list",
                    "body=new,same")
            .reads("damaged", "by=s3,s3-if", "size=0,20,1048576")
            .writes("small", "mended", "by=s3,s3-if")
            .writes("small", "same", "by=native,write-id,s3")
            .reads("repeat");

    /** A PUT that had a write id. */
    private record Named(int node, byte[] body, String id, long generation) {}

    private final Case c;
    private final RimioCluster cluster;
    private final String folder;
    /** What each key holds; no entry for nothing. */
    private final Map<String, byte[]> owed = new HashMap<>();

    private final Map<String, Long> generations = new HashMap<>();
    private final Map<String, Named> named = new HashMap<>();
    private int writes;

    RandomWrites(Case c, RimioCluster cluster, RandomRun run) {
        this.c = c;
        this.cluster = cluster;
        folder = run.name() + "/k";
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            new RandomRuns(c, WORDS, 1).each(run -> {
                var judge = new RandomWrites(c, cluster, run);
                run.follow(cluster, (ask, now) -> judge.asked(ask));
            });
        }
    }

    private void asked(Ask ask) {
        RimioNode node = cluster.node(ask.number("node"));
        String key = folder + ask.option("key");
        switch (ask.operation()) {
            case "put" -> put(ask, key, node, c.bytes(ask.number("size")));
            case "same" -> put(ask, key, node, small(key));
            case "mended" -> mended(ask, key, node);
            case "delete" -> delete(ask, key, node);
            case "refused" -> refused(ask, key, node);
            case "damaged" -> damaged(ask, key, node);
            default -> repeat(key);
        }
        everywhere(ask.operation(), key);
    }

    private static String path(String key) {
        return BUCKET + "/" + key;
    }

    private static String word(Reply get) {
        if (get.status() == 404 || get.status() == 410) return "nothing";
        return "status " + get.status() + " with " + get.body().length + " other bytes";
    }

    /** A write has a higher generation than those before it: there are more than nine of some keys. */
    private void everywhere(String operation, String key) {
        List<Reply> replies = cluster.nodes().stream()
                .map(node -> node.blobs().get(path(key)))
                .toList();
        var told = replies.stream()
                .map(get -> get.status() == 200 && Arrays.equals(get.body(), owed.get(key)) ? "right" : word(get));
        c.check(
                operation + ".is-read-everywhere",
                told.distinct().collect(Collectors.joining(" or ")),
                is(owed.containsKey(key) ? "right" : "nothing"));
        if (!List.of("put", "same", "mended").contains(operation)) return;
        long generation = cluster.node(1).blobs().generation(replies.getFirst());
        Long before = generations.put(key, generation);
        c.check("put.has-a-higher-generation", generation, greaterThan(before == null ? 0 : before));
    }

    /** The bytes that the key has, unless they are many. */
    private byte[] small(String key) {
        return owed.containsKey(key) && owed.get(key).length < LARGE ? owed.get(key) : c.bytes(20);
    }

    /** A body is damaged on its way, and then arrives whole under the same digest. */
    private void mended(Ask ask, String key, RimioNode node) {
        byte[] body = c.bytes(20);
        c.check(
                "damaged.is-400",
                byS3(node, key, c.bytes(20), holding(ask, key), body).status(),
                is(400));
        c.check(
                "put.is-acknowledged",
                byS3(node, key, body, holding(ask, key), body).status(),
                is(200));
        owed.put(key, body);
    }

    private void put(Ask ask, String key, RimioNode node, byte[] body) {
        String id = "w" + ++writes;
        Reply put = switch (ask.option("by")) {
            case "native" -> node.blobs().put(path(key), body);
            case "write-id" -> node.blobs().put(path(key), body, id);
            default -> byS3(node, key, body, holding(ask, key), ask.option("by").endsWith("md5") ? body : null);
        };
        c.check("put.is-acknowledged", put.status(), is(oneOf(200, 201)));
        owed.put(key, body);
        var first = new Named(ask.number("node"), body, id, put.number("generation"));
        if (ask.option("by").equals("write-id")) named.put(key, first);
    }

    /** A condition that holds, where the request is to have one. */
    private List<String> holding(Ask ask, String key) {
        if (!ask.option("by").contains("-if")) return List.of();
        if (!owed.containsKey(key)) return List.of("if-none-match", "*");
        String before = ask.option("by").endsWith("md5") ? "" : '"' + "0".repeat(64) + "\", "; // one of a list fits
        return List.of("if-match", before + '"' + Digests.sha256(owed.get(key)) + '"');
    }

    /** @param digested the bytes whose Content-MD5 is sent; null for none */
    private static Reply byS3(RimioNode node, String key, byte[] body, List<String> condition, byte[] digested) {
        List<String> headers = new ArrayList<>(condition);
        if (digested != null)
            headers.addAll(List.of("content-md5", Base64.getEncoder().encodeToString(Digests.md5(digested))));
        return node.s3().put(BUCKET, key, body, headers.toArray(String[]::new));
    }

    /** Its digest is that of a body which is one byte longer. It is sent twice, as a client would. */
    private void damaged(Ask ask, String key, RimioNode node) {
        byte[] body = c.bytes(ask.number("size"));
        for (int time = 0; time < 2; time++)
            c.check(
                    "damaged.is-400",
                    byS3(node, key, body, holding(ask, key), Arrays.copyOf(body, body.length + 1))
                            .status(),
                    is(400));
    }

    private void delete(Ask ask, String key, RimioNode node) {
        boolean s3 = ask.option("by").equals("s3");
        Reply delete = s3 ? node.s3().delete(BUCKET, key) : node.blobs().delete(path(key));
        List<Integer> good = owed.remove(key) != null ? List.of(200, 204) : List.of(200, 204, 404, 410);
        c.check("delete.is-acknowledged", delete.status(), is(in(good)));
    }

    /** A condition of it does not hold. */
    private void refused(Ask ask, String key, RimioNode node) {
        boolean match = ask.option("by").equals("s3-match") || !owed.containsKey(key);
        List<String> condition = new ArrayList<>(holding(ask, key));
        String etag = Digests.sha256(owed.getOrDefault(key, new byte[0]));
        String near = etag.substring(0, 63) + (ask.option("etag").equals("shorter") ? "" : etag.endsWith("0") ? 1 : 0);
        String before = ask.option("etag").equals("list") ? '"' + "0".repeat(64) + "\", " : "";
        String own = ask.option("etag").equals("shorter") ? "*" : before + '"' + etag + '"';
        condition.addAll(match ? List.of("if-match", before + '"' + near + '"') : List.of("if-none-match", own));
        List<Integer> good = owed.containsKey(key) ? List.of(412) : List.of(404, 412);
        byte[] body = ask.option("body").equals("same") ? small(key) : c.bytes(20);
        byte[] digested = "right".equals(ask.option("digest")) ? body : null;
        for (int time = 0; time < 2; time++)
            c.check("refused.is-412", byS3(node, key, body, condition, digested).status(), is(in(good)));
    }

    /** By the node that it went through at first, whatever was written since; 045 judges others. */
    private void repeat(String key) {
        Named first = named.get(key);
        if (first == null) return;
        Reply again = cluster.node(first.node).blobs().put(path(key), first.body, first.id);
        String told = again.status() + " g" + again.number("generation");
        c.check("repeat.answers-as-before", told, is("200 g" + first.generation));
    }
}
