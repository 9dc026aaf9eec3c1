///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A newer write that arrives in the middle of a repair, a read or a copy to the archive is not undone.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN WrittenMeanwhile
//DEPS ../lib/Casebook.java
//SYSTEM rimio
//NEEDS redis
//TAGS archive healing concurrency
//CLAUSES 1 *.newer-stays import.read-* 29 archiving.newer-has-its-own-copy
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import http.Relay;
import http.Reply;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kit.Case;
import kit.Digests;
import kit.Patience;
import kit.Together;
import kit.Unchecked;
import systems.rimio.HeadOffer;
import systems.rimio.PartsImport;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.s3.WatchedBucket;

/** The work is held at a request that it sends, so the window is open each time. Free races are judged by 056. */
class WrittenMeanwhile {
    static void main(String[] args) { Case.run(args, WrittenMeanwhile::check); }

    private static final int PATHS = 6;
    /** A server may keep the write waiting until its work is done. */
    private static final int HELD_SECONDS = 3;
    private static final Duration ARCHIVED = Duration.ofSeconds(30);
    private final Case c;
    private final RimioCluster cluster;
    private final RimioNode node;
    private final byte[] older;
    private final byte[] newer;

    WrittenMeanwhile(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        node = cluster.node(1);
        older = c.bytes(200);
        newer = c.bytes(300);
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(2).minWriteReplicas(1).totalSlots(1).relayed().start()) {
            var run = new WrittenMeanwhile(c, cluster);
            for (String work : List.of("repair", "read")) {
                c.step("a " + work + " sends its first request", () -> run.fetching(work, "slots"));
                c.step("a " + work + " asks for bytes", () -> run.fetching(work, "parts"));
            }
        }
        var s3 = WatchedBucket.embedded(c);
        try (var cluster = Rimio.archivingLate(c).totalSlots(1).archive(s3.bucket()).start()) {
            var run = new WrittenMeanwhile(c, cluster);
            c.step("a read fetches an imported value from the archive", () -> run.importing(s3.relay()));
            c.step("values are copied to the archive", () -> run.archiving(s3.relay()));
        }
    }

    /** Paths with the older value on this node alone. */
    private List<String> paths(String folder, RimioNode holder) {
        List<String> paths = IntStream.range(0, PATHS).mapToObj(i -> folder + "/" + i).toList();
        paths.forEach(path -> HeadOffer.meta(0, path, 1, older).withPartTo(holder));
        return paths;
    }

    private static boolean isDeleted(String path) { return path.matches(".*[135]"); }

    /** The first such request waits while the paths get their next generation: a value, or a tombstone. */
    private CompletableFuture<Void> meanwhile(Relay relay, Predicate<Relay.Asked> which, List<String> paths) {
        var reached = new CompletableFuture<Void>();
        CompletableFuture<Void> written = reached.thenRunAsync(() -> paths.forEach(path -> {
            if (isDeleted(path)) HeadOffer.tombstone(0, path, 2).to(node);
            else HeadOffer.meta(0, path, 2, newer).withPartTo(node);
        }));
        relay.witness(asked -> {
            if (which.test(asked) && reached.complete(null))
                Unchecked.quietly(() -> written.get(HELD_SECONDS, TimeUnit.SECONDS));
        });
        return written;
    }

    private void await(CompletableFuture<Void> written) {
        c.witness("the work sent its request", Patience.lastWhile(done -> !done, ARCHIVED, written::isDone), is(true));
        Together.result(written);
    }

    private List<String> undone(List<String> paths) {
        return paths.stream().filter(path -> {
            Reply get = node.blobs().get(path);
            return isDeleted(path) ? get.status() != 410 : !Arrays.equals(get.body(), newer);
        }).toList();
    }

    void fetching(String work, String route) {
        RimioNode source = cluster.node(2);
        List<String> paths = paths(work + "-" + route, source);
        var written = meanwhile(source.relay(), asked -> asked.path().contains("/" + route + "/"), paths);
        if (work.equals("repair")) node.internal().repair(0, source.id(), paths, false);
        else node.blobs().get(paths.getFirst());
        await(written);
        c.check(work + ".newer-stays", undone(paths), empty());
    }

    void importing(Relay s3) {
        node.blobs().put("origin", older);
        String url = node.internal().head(0, "origin").json().at("/meta/archive_url").asText();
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
        c.checkWithin(ARCHIVED, "archiving.newer-has-its-own-copy",
            () -> node.internal().head(0, paths.getFirst()).json().at("/meta/archive_url").asText(), endsWith("g.2"));
    }
}
