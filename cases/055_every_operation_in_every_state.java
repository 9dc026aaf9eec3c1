///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Whatever became of a path before, and whatever the asked replica lacks, each operation answers and leaves what it should.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN EveryOperationInEveryState
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native healing faults
//CLAUSES 1 *.delete-is-right *.get-is-right *.put-is-right 3 newer-elsewhere.get-is-right newer-elsewhere.put-is-right 6 refused-before.get-is-right refused-before.put-is-right 7 *.repeat-is-right 8 *.other-body-is-right 10 deleted.delete-is-right never-written.delete-is-right 14 *.list-is-right 19 damaged-there.repair-is-right 20 *.repair-is-right 28 only-on-one-peer.get-is-right
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import com.fasterxml.jackson.databind.JsonNode;
import fault.DiskFileCorrupted;
import http.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import kit.Case;
import kit.Digests;
import systems.rimio.HeadOffer;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;

/** Races are judged by 031, 052 and 056. */
class EveryOperationInEveryState {
    static void main(String[] args) {
        Case.run(args, EveryOperationInEveryState::check);
    }

    /** How a path came to its state, the node that is asked, and for each operation the pattern of its answer and of what all nodes tell afterwards. */
    private record Row(String state, Consumer<List<String>> before, int asked, String... expected) {}

    private static final List<String> OPERATIONS = List.of(
            ".put-is-right",
            ".repeat-is-right",
            ".other-body-is-right",
            ".get-is-right",
            ".list-is-right",
            ".repair-is-right",
            ".delete-is-right");

    /** "first" was sent with a write id, "newer" is what others wrote, "now" is sent now. How another body under that id is answered is open (clause 8). */
    private List<Row> table() {
        return List
                .of( //                                PUT               repeated PUT           its id, other body GET
                        //        list        repair      DELETE
                        new Row(
                                "never-written",
                                this::asked,
                                3,
                                "201 g1: now",
                                "201 g1: first",
                                "201 g1: now",
                                "404",
                                "nothing",
                                "0: 404",
                                "(20[04]|404|410): (404|410)"),
                        new Row(
                                "refused-before",
                                this::refused,
                                3,
                                "201 g[12]: now",
                                "20[01] g[12]: first",
                                ".*: (now|404)",
                                "404",
                                "nothing",
                                "0: 404",
                                "(20[04]|404|410): (404|410)"),
                        new Row(
                                "deleted",
                                this::deleted,
                                3,
                                "201 g3: now",
                                "200 g1: 410",
                                ".*: (now|410)",
                                "410",
                                "nothing",
                                "0: 410",
                                "(20[04]|404|410): 410"),
                        new Row(
                                "newer-elsewhere",
                                this::newer,
                                3,
                                "201 g4: now",
                                "200 g1: newer",
                                ".*: (now|newer)",
                                "newer",
                                "g3 newer",
                                "1: newer",
                                "20[04]: 410"),
                        new Row(
                                "older-elsewhere",
                                this::newer,
                                1,
                                "201 g4: now",
                                "200 g1: newer",
                                ".*: (now|newer)",
                                "newer",
                                "g3 newer",
                                "0: newer",
                                "20[04]: 410"),
                        new Row(
                                "only-on-one-peer",
                                this::lost,
                                3,
                                "201 g2: now",
                                "200 g1: first",
                                ".*: (now|first)",
                                "first",
                                "g1 first",
                                "1: first",
                                "20[04]: 410"),
                        new Row(
                                "damaged-there",
                                this::damaged,
                                3,
                                "201 g2: now",
                                "200 g1: .*first.*",
                                ".*(now|first).*",
                                ".*first.*",
                                "g1 first",
                                "1: first",
                                "20[04]: 410"));
    }

    private final Case c;
    private final RimioCluster cluster;
    private final byte[] first;
    private final byte[] newer;
    private final byte[] now;
    private final Map<String, String> words;

    EveryOperationInEveryState(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        first = c.bytes(500);
        newer = c.bytes(600);
        now = c.bytes(700);
        words = Map.of(Digests.sha256(first), "first", Digests.sha256(newer), "newer", Digests.sha256(now), "now");
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            var run = new EveryOperationInEveryState(c, cluster);
            for (Row row : run.table())
                c.step("each operation on what is " + row.state.replace('-', ' '), () -> run.judge(row));
        }
    }

    private void judge(Row row) {
        List<String> paths = OPERATIONS.stream()
                .map(operation -> cluster.path("states/" + row.state + operation))
                .toList();
        row.before.accept(paths);
        RimioNode asked = cluster.node(row.asked);
        List<Function<String, String>> operations = List.of(
                path -> answer(asked.blobs().put(path, now), now) + told(path),
                path -> answer(asked.blobs().put(path, first, "w1"), first) + told(path),
                path -> answer(asked.blobs().put(path, now, "w1"), now) + told(path),
                this::told,
                path -> listed(asked, path),
                path -> asked.internal()
                                .repair(
                                        cluster.slotOf(path),
                                        cluster.node(4 - row.asked).id(),
                                        List.of(path),
                                        false)
                                .number("repaired_objects")
                        + ": " + told(path),
                path -> asked.blobs().delete(path).status() + ": " + told(path));
        for (int i = 0; i < paths.size(); i++)
            c.check(
                    row.state + OPERATIONS.get(i),
                    operations.get(i).apply(paths.get(i)),
                    matchesPattern(row.expected[i]));
    }

    /** A success names the body that was sent. */
    private static String answer(Reply put, byte[] sent) {
        return put.status() + " g" + put.number("generation")
                + (put.status() >= 300 || put.text("etag").equals(Digests.sha256(sent))
                        ? ""
                        : " with the etag of another body")
                + ": ";
    }

    /** One word where all nodes agree. */
    private String told(String path) {
        return cluster.nodes().stream()
                .map(node -> word(node.blobs().get(path)))
                .distinct()
                .collect(Collectors.joining(" or "));
    }

    private String word(Reply get) {
        return get.status() == 200
                ? words.getOrDefault(Digests.sha256(get.body()), "what nobody wrote")
                : "" + get.status();
    }

    private String listed(RimioNode node, String path) {
        List<JsonNode> items = node.blobs()
                .list("prefix", "states/", "limit", "1000")
                .json()
                .path("items")
                .valueStream()
                .filter(item -> item.path("path").asText().equals(path))
                .toList();
        return items.isEmpty()
                ? "nothing"
                : items.stream()
                        .map(item -> "g" + item.path("generation") + " "
                                + words.get(item.path("etag").asText()))
                        .collect(Collectors.joining(", "));
    }

    /** To ask for a path makes nothing of it. */
    private void asked(List<String> paths) {
        paths.forEach(this::told);
    }

    private void refused(List<String> paths) {
        for (int node : List.of(2, 3)) cluster.node(node).kill();
        for (String path : paths)
            c.check(
                    "refused-before.put-is-503",
                    cluster.node(1).blobs().put(path, first, "w1").status(),
                    is(503));
        for (int node : List.of(2, 3)) cluster.node(node).start();
    }

    private void written(List<String> paths) {
        for (String path : paths)
            c.check(
                    "before.put-is-201",
                    cluster.node(1).blobs().put(path, first, "w1").status(),
                    is(201));
        for (String path : paths)
            c.checkWithin(
                    Duration.ofSeconds(5),
                    "before.every-disk-has-it",
                    () -> held(path),
                    everyItem(is("meta 1 " + Digests.sha256(first))));
    }

    private List<String> held(String path) {
        return cluster.nodes().stream()
                .map(node -> node.disk().holding(cluster.slotOf(path), path))
                .toList();
    }

    private void deleted(List<String> paths) {
        written(paths);
        for (String path : paths)
            c.check("before.delete-is-204", cluster.node(2).blobs().delete(path).status(), is(oneOf(200, 204)));
    }

    /** Nodes 1 and 2 have what node 3 missed, as after a while without it. */
    private void newer(List<String> paths) {
        written(paths);
        for (String path : paths) {
            var head = HeadOffer.meta(cluster.slotOf(path), path, 3, newer);
            for (int node : List.of(1, 2)) head.withPartTo(cluster.node(node));
        }
    }

    private void lost(List<String> paths) {
        written(paths);
        for (String path : paths)
            for (int node : List.of(2, 3)) cluster.node(node).disk().removeFiles(cluster.slotOf(path), path);
    }

    private void damaged(List<String> paths) {
        written(paths);
        for (String path : paths)
            new DiskFileCorrupted(cluster.node(3).disk().onlyPart(cluster.slotOf(path), path, 1), good -> c.bytes(500))
                    .in(c);
    }
}
