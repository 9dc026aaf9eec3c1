///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A newer write that arrives in the middle of a repair, a read or a copy to the archive is not undone.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN WrittenMeanwhile
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS archive healing concurrency random
//WEIGHT 0
//CLAUSES 1 *.newer-stays import.read-* held.* crowd.* 29 archiving.newer-has-its-own-copy
//TIMEOUT 240

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Relay;
import http.Reply;
import java.io.File;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kit.Case;
import kit.Digests;
import kit.Leftovers;
import kit.Patience;
import kit.Together;
import kit.Unchecked;
import systems.rimio.HeadOffer;
import systems.rimio.PartsImport;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.s3.WatchedBucket;
import systems.schedule.RandomRuns;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

/** The work is held at a request that it sends, so the window is open each time. Free races are judged by 056. */
class WrittenMeanwhile {
    static void main(String[] args) {
        Case.run(args, WrittenMeanwhile::check);
    }

    /** The work of node 2 is held at one of its requests to node 1, which alone has the bytes. */
    private static final Vocabulary WORDS = new Vocabulary(1)
            .overall(
                    "held",
                    "work=get,s3-get,repair,put,delete",
                    "request=1,2,3",
                    "meanwhile=put,delete,get,repair",
                    "own=nothing,head");

    private static final String WROTE = "wrote ";
    private static final int PART = 100;
    private static final int CROWD = 6;
    private static final int PATHS = 6;
    /** A server may keep the write waiting until its work is done. */
    private static final int HELD_MS = 1000;

    private static final Duration ARCHIVED = Duration.ofSeconds(30);
    private final Case c;
    private final RimioCluster cluster;
    private final RimioNode node;
    private final byte[] older;
    private final byte[] newer;
    private int scenes;

    WrittenMeanwhile(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        node = cluster.node(1);
        older = c.bytes(4 * PART);
        newer = c.bytes(4 * PART);
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c)
                .nodes(2)
                .minWriteReplicas(1)
                .totalSlots(1)
                .relayed()
                .start()) {
            var run = new WrittenMeanwhile(c, cluster);
            for (String route : List.of("slots", "parts"))
                c.step("a repair of several paths asks for " + route, () -> run.repairing(route));
            new RandomRuns(c, WORDS, 1).each(drawn -> drawn.follow(cluster, (ask, _) -> run.held(ask)));
            c.step("many clients ask for one large value, and list beside writes", run::crowd);
            c.step("a large part is asked for while it arrives", run::arriving);
        }
        var s3 = WatchedBucket.embedded(c);
        try (var cluster =
                Rimio.archivingLate(c).totalSlots(1).archive(s3.bucket()).start()) {
            var run = new WrittenMeanwhile(c, cluster);
            c.step("a read fetches an imported value from the archive", () -> run.importing(s3.relay()));
            c.step("values are copied to the archive", () -> run.archiving(s3.relay()));
        }
    }

    /** Paths with the older value on this node alone. */
    private List<String> paths(String folder, RimioNode holder) {
        List<String> paths =
                IntStream.range(0, PATHS).mapToObj(i -> folder + "/" + i).toList();
        paths.forEach(path -> HeadOffer.meta(0, path, 1, older).withPartTo(holder));
        return paths;
    }

    private static boolean isDeleted(String path) {
        return path.matches(".*[135]");
    }

    /** The first such request waits while the paths get their next generation: a value, or a tombstone. */
    private CompletableFuture<Void> meanwhile(Relay relay, Predicate<Relay.Asked> which, List<String> paths) {
        var reached = new CompletableFuture<Void>();
        CompletableFuture<Void> written = reached.thenRunAsync(() -> paths.forEach(path -> {
            if (isDeleted(path)) HeadOffer.tombstone(0, path, 2).to(node);
            else HeadOffer.meta(0, path, 2, newer).withPartTo(node);
        }));
        relay.witness(asked -> {
            if (which.test(asked) && reached.complete(null))
                Unchecked.quietly(() -> written.get(HELD_MS, TimeUnit.MILLISECONDS));
        });
        return written;
    }

    private void await(CompletableFuture<Void> written) {
        c.witness("the work sent its request", Patience.lastWhile(done -> !done, ARCHIVED, written::isDone), is(true));
        Together.result(written);
    }

    private List<String> undone(List<String> paths) {
        return paths.stream()
                .filter(path -> {
                    Reply get = node.blobs().get(path);
                    return isDeleted(path) ? get.status() != 410 : !Arrays.equals(get.body(), newer);
                })
                .toList();
    }

    void repairing(String route) {
        RimioNode source = cluster.node(2);
        List<String> paths = paths("repair-" + route, source);
        var written = meanwhile(source.relay(), asked -> asked.path().contains("/" + route + "/"), paths);
        node.internal().repair(0, source.id(), paths, false);
        await(written);
        c.check("repair.newer-stays", undone(paths), empty());
    }

    void held(Ask ask) {
        String path = "held/" + ++scenes;
        PartsImport.of(cluster, path, older, PART);
        boolean knows = ask.option("own").equals("head");
        if (knows)
            cluster.node(2)
                    .internal()
                    .putHead(0, path, node.internal().head(0, path).json());
        RimioNode writer = knows ? cluster.node(2) : node; // 055 writes through a node that is behind
        byte[] second = c.bytes(older.length);
        var reached = new CompletableFuture<Void>();
        var other = reached.thenApplyAsync(_ -> done(ask.option("meanwhile"), writer, path, second));
        var seen = new AtomicInteger();
        node.relay().witness(_ -> {
            if (seen.incrementAndGet() == ask.number("request") && reached.complete(null))
                Unchecked.quietly(() -> other.get(HELD_MS, TimeUnit.MILLISECONDS));
        });
        String first = done(ask.option("work"), writer, path, newer);
        reached.complete(null);
        List<String> both = List.of(first, Together.result(other));
        List<String> written = both.stream()
                .filter(told -> told.startsWith(WROTE))
                .map(told -> told.substring(WROTE.length()))
                .toList();
        List<String> values =
                Stream.concat(Stream.of(word(older)), written.stream()).toList();
        c.check("held.each-answer-is-right", both, everyItem(anyOf(startsWith(WROTE), is("done"), in(values))));
        List<String> left = cluster.nodes().stream()
                .map(each -> word(each.blobs().get(path)))
                .distinct()
                .toList();
        c.check("held.newer-stays", left, contains(in(written.isEmpty() ? values : written))); // either of two
    }

    /** What a read gave, what a write left, or "done". */
    private String done(String work, RimioNode writer, String path, byte[] body) {
        RimioNode worker = cluster.node(2);
        Reply reply = switch (work) {
            case "get" -> worker.blobs().get(path);
            case "s3-get" -> worker.http().get("/" + path).send();
            case "put" -> writer.blobs().put(path, body);
            case "delete" -> writer.blobs().delete(path);
            default -> worker.internal().repair(0, node.id(), List.of(path), false);
        };
        if (work.endsWith("get") || reply.status() >= 300) return word(reply);
        return work.equals("repair") ? "done" : WROTE + (work.equals("put") ? word(body) : "nothing");
    }

    private static String word(byte[] body) {
        return Digests.sha256(body);
    }

    private static String word(Reply get) {
        if (get.status() == 404 || get.status() == 410) return "nothing";
        if (get.status() >= 300) return "status " + get.status();
        return word(get.body()) + (word(get.body()).equals(get.etag()) ? "" : " under another etag");
    }

    /** No request can be held within a node; there large values and many keys keep the window open. */
    void crowd() {
        byte[] large = c.bytes(2 << 20);
        cluster.nodes().forEach(HeadOffer.meta(0, "crowd/large", 1, large)::withPartTo);
        for (int round = 0; round < 3; round++) {
            Leftovers.deleteTree(node.disk().generationFolder(0, "crowd/large", 1));
            for (List<Reply> gets : Together.atOnce(
                    CROWD,
                    client -> Stream.generate(() -> node.blobs().getRange("crowd/large", "bytes=2097000-2097151"))
                            .limit(3 + client)
                            .toList()))
                for (Reply get : gets)
                    c.check(
                            "crowd.each-read-is-right",
                            get.body(),
                            sameBytes(Arrays.copyOfRange(large, 2_097_000, large.length)));
        }
        List<String> keys = IntStream.range(10, 50).mapToObj(i -> "crowd/k" + i).toList();
        keys.forEach(key -> node.blobs().put(key, new byte[0]));
        var writing = CompletableFuture.runAsync(
                () -> keys.forEach(key -> node.blobs().put(key, older)));
        while (!writing.isDone())
            for (RimioNode each : cluster.nodes())
                c.check(
                        "crowd.each-list-is-complete",
                        each.blobs().list("prefix", "crowd/k").json().findValuesAsText("path"),
                        is(keys));
        Together.result(writing);
    }

    /** The request leaves as soon as the first file of the part shows on the disk. */
    void arriving() {
        byte[] large = c.bytes(2 << 20);
        String digest = Digests.sha256(large);
        for (long generation : LongStream.rangeClosed(1, 10).toArray()) {
            File folder =
                    node.disk().generationFolder(0, "arriving", generation).toFile();
            var put = CompletableFuture.runAsync(
                    () -> node.internal().putPart(0, digest, "arriving", generation, 0, large));
            while (!put.isDone() && !folder.exists()) Thread.onSpinWait();
            Reply get = node.internal()
                    .raw("GET", "/slots/0/parts/" + digest + "?path=arriving&part_no=0&generation=" + generation)
                    .send();
            c.check("crowd.part-is-whole-or-not-there", get.status() == 404 ? large : get.body(), sameBytes(large));
            Together.result(put);
        }
    }

    void importing(Relay s3) {
        node.blobs().put("origin", older);
        String url =
                node.internal().head(0, "origin").json().at("/meta/archive_url").asText();
        for (String path : List.of("imported/0", "imported/1")) {
            PartsImport.archived(cluster, path, older.length, Digests.sha256(older), older.length / 4, url);
            var written = meanwhile(s3, asked -> asked.method().equals("GET"), List.of(path));
            Reply get = node.blobs().get(path);
            await(written);
            boolean whole = Arrays.equals(get.body(), older) || Arrays.equals(get.body(), newer);
            c.check("import.read-gives-one-of-both", whole ? "a value" : "" + get.status(), oneOf("a value", "410"));
            c.check("import.newer-stays", undone(List.of(path)), empty());
        }
    }

    void archiving(Relay s3) {
        s3.refuse(403); // no round gets through before all values are there
        List<String> paths = paths("archiving", node);
        var written = meanwhile(s3, asked -> asked.method().equals("PUT"), paths);
        s3.passOn();
        await(written);
        c.checkThroughout(Duration.ofSeconds(2), "archiving.newer-stays", () -> undone(paths), empty());
        c.checkWithin(
                ARCHIVED,
                "archiving.newer-has-its-own-copy",
                () -> node.internal()
                        .head(0, paths.getFirst())
                        .json()
                        .at("/meta/archive_url")
                        .asText(),
                endsWith("g.2"));
    }
}
