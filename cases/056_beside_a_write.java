///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Whatever is done to a blob while it is overwritten through another node, both are answered right, and all nodes agree on what is left.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN BesideAWrite
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native concurrency
//CLAUSES 1 get.is-right put.* 7 repeat.is-right 14 list.is-right 17 *.leaves-one-value 20 repair.is-right
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import com.fasterxml.jackson.databind.JsonNode;
import http.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kit.Case;
import kit.Digests;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;

/** What writers do to each other is judged by 031. */
class BesideAWrite {
    static void main(String[] args) {
        Case.run(args, BesideAWrite::check);
    }

    private static final int ROUNDS = 8;
    private static final int READS = 30;

    /** An operation, and the patterns of its answer, of that of the write beside it, and of what all nodes tell when both are done. */
    private record Row(String operation, Function<String, String> done, String answer, String write, String left) {}

    /** "first" was there before, "now" is written meanwhile. */
    private List<Row> table() {
        return List.of(
                new Row("get", this::get, "(g1 first|g2 now)( or g2 now)?", "201 g2", "now"),
                new Row("list", this::list, "g1 first|g2 now", "201 g2", "now"),
                new Row("repair", this::repair, "[01], errors 0", "201 g2", "now"),
                new Row("repeat", this::repeat, "200 g1", "201 g2", "now"),
                new Row("delete", this::delete, "20[04]", "201 g[23]|409", "now|410"));
    }

    private final Case c;
    private final RimioCluster cluster;
    private final RimioNode asked;
    private final byte[] first;
    private final byte[] now;
    private final Map<String, String> words;

    BesideAWrite(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        asked = cluster.node(3);
        first = c.bytes(5000);
        now = c.bytes(1_000_000);
        words = Map.of(Digests.sha256(first), "first", Digests.sha256(now), "now");
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            var run = new BesideAWrite(c, cluster);
            for (Row row : run.table()) c.step(row.operation + " beside a write", () -> run.judge(row));
        }
    }

    private void judge(Row row) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            String path = cluster.path("beside/" + row.operation + "-" + round);
            c.check(
                    "before.put-is-201",
                    cluster.node(2).blobs().put(path, first, "w1").status(),
                    is(201));
            List<String> answers =
                    atOnce(() -> answer(cluster.node(1).blobs().put(path, now), "now"), () -> row.done.apply(path));
            c.check("put.beside-" + row.operation + "-is-right", answers.get(0), matchesPattern(row.write));
            c.check(row.operation + ".is-right", answers.get(1), matchesPattern(row.answer));
            c.check(row.operation + ".leaves-one-value", told(path), matchesPattern(row.left));
        }
    }

    private static List<String> atOnce(Callable<String> write, Callable<String> other) throws InterruptedException {
        try (var pool = Executors.newFixedThreadPool(2)) {
            return pool.invokeAll(List.of(write, other)).stream()
                    .map(Future::resultNow)
                    .toList();
        }
    }

    /** A success names the body that was sent. */
    private String answer(Reply put, String sent) {
        if (put.status() >= 300) return "" + put.status();
        boolean own = sent.equals(words.get(put.text("etag")));
        return put.status() + " g" + put.number("generation") + (own ? "" : " with the etag of another body");
    }

    /** Over and over by the node that writes, as a large value takes its time. */
    private String get(String path) {
        var writer = cluster.node(1).blobs();
        return IntStream.range(0, READS)
                .mapToObj(i -> writer.get(path))
                .map(get -> "g" + writer.generation(get) + " " + word(get))
                .distinct()
                .collect(Collectors.joining(" or "));
    }

    private String list(String path) {
        return asked.blobs()
                .list("prefix", path, "limit", "1000")
                .json()
                .path("items")
                .valueStream()
                .filter(item -> item.path("path").asText().equals(path))
                .map(this::item)
                .collect(Collectors.joining(", "));
    }

    private String item(JsonNode item) {
        return "g" + item.path("generation") + " " + words.get(item.path("etag").asText());
    }

    private String repair(String path) {
        JsonNode report = asked.internal()
                .repair(cluster.slotOf(path), cluster.node(2).id(), List.of(path), false)
                .json();
        return report.path("repaired_objects") + ", errors "
                + report.path("errors").size();
    }

    private String repeat(String path) {
        return answer(asked.blobs().put(path, first, "w1"), "first");
    }

    private String delete(String path) {
        return "" + asked.blobs().delete(path).status();
    }

    private String word(Reply get) {
        if (get.status() != 200) return "" + get.status();
        if (Arrays.equals(get.body(), first)) return "first";
        return Arrays.equals(get.body(), now) ? "now" : "what nobody wrote";
    }

    /** One word where all nodes agree. */
    private String told(String path) {
        return cluster.nodes().stream()
                .map(node -> word(node.blobs().get(path)))
                .distinct()
                .collect(Collectors.joining(" or "));
    }
}
