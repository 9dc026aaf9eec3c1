///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Whatever two replicas hold of a path, the head that wins by the order is kept, read and listed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN ReplicasAtOdds
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS quick healing
//CLAUSES 2 offered.* 14 *.is-listed 16 digests.* 17 repaired.*
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import com.fasterxml.jackson.databind.JsonNode;
import http.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kit.Case;
import kit.Digests;
import systems.rimio.HeadOffer;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.s3.S3Document;

/** Each state meets each other one. They differ in one thing or several, and 9 and 10 sort differently as text. */
class ReplicasAtOdds {
    static void main(String[] args) {
        Case.run(args, ReplicasAtOdds::check);
    }

    /** A replica may still have the rows of what came before a plus. */
    private static final List<String> STATES = List.of(
            "nothing",
            "one-9",
            "one-10",
            "other-10",
            "empty-10",
            "deleted-9",
            "deleted-10",
            "other-8+deleted-9",
            "deleted-8+other-9",
            "deleted-7+deleted-10");

    /** A path with the heads that the target and the source have; null for none. */
    private record Pair(String path, HeadOffer own, HeadOffer theirs) {
        /** Two values of one generation. */
        boolean isTie() {
            return own != null
                    && theirs != null
                    && !own.equals(theirs)
                    && own.generation() == theirs.generation()
                    && !isTombstone(own)
                    && !isTombstone(theirs);
        }

        /** In a tie either may be kept here; 027 judges which. */
        HeadOffer winner(String kept) {
            Comparator<HeadOffer> order = Comparator.comparingLong(HeadOffer::generation)
                    .thenComparing(ReplicasAtOdds::isTombstone)
                    .thenComparing(head -> kept.endsWith(head.headSha256()));
            return Stream.of(own, theirs)
                    .filter(head -> head != null)
                    .max(order)
                    .orElseThrow();
        }
    }

    private final Case c;
    private final RimioNode target;
    private final RimioNode source;
    private final Map<String, byte[]> bodies;

    ReplicasAtOdds(Case c, RimioCluster cluster) {
        this.c = c;
        target = cluster.node(1);
        source = cluster.node(2);
        bodies = Map.of("one", c.bytes(100), "other", c.bytes(100), "empty", new byte[0]);
    }

    static void check(Case c) {
        try (var cluster =
                Rimio.cluster(c).nodes(2).minWriteReplicas(1).totalSlots(1).start()) {
            var run = new ReplicasAtOdds(c, cluster);
            c.step("one replica repairs all paths from the other", run::repaired);
            c.step("one replica is offered what the other has", run::offered);
        }
    }

    private static boolean isTombstone(HeadOffer head) {
        return head.json().has("tombstone");
    }

    private HeadOffer head(String path, String state) {
        String[] words = state.replaceFirst(".*\\+", "").split("-");
        if (words.length == 1) return null;
        long generation = Long.parseLong(words[1]);
        return words[0].equals("deleted")
                ? HeadOffer.tombstone(0, path, generation)
                : HeadOffer.meta(0, path, generation, bodies.get(words[0]));
    }

    private static void give(HeadOffer head, RimioNode node) {
        if (head == null) return;
        if (head.body().length > 0)
            node.internal().putPart(0, Digests.sha256(head.body()), head.path(), head.generation(), 0, head.body());
        head.to(node);
    }

    /** The target gets its side of each pair. */
    private List<Pair> pairs(String bucket) {
        List<Pair> all = new ArrayList<>();
        for (String own : STATES)
            for (String theirs : STATES.stream().filter(it -> !it.contains("+")).toList()) {
                String path = bucket + "/" + own.replace("+", "-") + "-meets-" + theirs;
                HeadOffer first = head(path, own);
                if (!path.endsWith("nothing-meets-nothing"))
                    all.add(new Pair(path, first, own.equals(theirs) ? first : head(path, theirs)));
                if (own.contains("+")) give(head(path, own.replaceFirst("\\+.*", "")), target);
                give(first, target);
            }
        return all;
    }

    void repaired() {
        List<Pair> all = pairs("repaired");
        all.forEach(pair -> give(pair.theirs, source));
        c.checkWithin(Duration.ofSeconds(3), "digests.differ-where-heads-do", this::unnoticed, is(0));
        target.internal().repair(0, source.id(), all.stream().map(Pair::path).toList(), false);
        judge("repaired", all);
    }

    /** With eight digits each path has a digest of its own. A repair in the background may come between the looks. */
    private int unnoticed() {
        Set<Map.Entry<String, String>> alike = new HashMap<>(target.healing(0).digests(8)).entrySet();
        alike.retainAll(source.healing(0).digests(8).entrySet());
        Set<Map.Entry<String, String>> same = target.healing(0).heads().entrySet();
        same.retainAll(source.healing(0).heads().entrySet());
        return alike.size() - same.size();
    }

    void offered() {
        List<Pair> all = pairs("offered").stream().filter(pair -> !pair.isTie()).toList(); // 027 offers ties
        all.forEach(pair -> give(pair.theirs, target));
        judge("offered", all);
        for (Pair pair : all)
            c.check(
                    "offered.next-write-goes-on-counting",
                    target.blobs().put(pair.path, new byte[0]).number("generation"),
                    is(pair.winner("").generation() + 1));
    }

    private void judge(String bucket, List<Pair> all) {
        Map<String, String> heads = target.healing(0).heads();
        Map<String, String> listed = new HashMap<>();
        target.blobs()
                .list("prefix", bucket, "limit", "100", "include_deleted", "true")
                .json()
                .path("items")
                .forEach(item -> listed.merge(item.path("path").asText(), told(item), (a, b) -> a + " and " + b));
        List<String> keys = S3Document.of(target.s3().list(bucket)).keys();
        for (Pair pair : all) {
            String kept = heads.getOrDefault(pair.path, "nothing");
            HeadOffer winner = pair.winner(kept);
            String value = isTombstone(winner) ? "deleted" : word(Digests.sha256(winner.body()));
            Reply get = target.blobs().get(pair.path);
            String read = get.status() == 410 ? "deleted" : word(Digests.sha256(get.body()));
            c.check(bucket + (pair.isTie() ? ".tie-is-read" : ".is-read"), read, is(value));
            c.check(bucket + ".winner-is-kept", kept, endsWith(winner.headSha256()));
            boolean shown = keys.contains(pair.path.substring(bucket.length() + 1));
            c.check(
                    bucket + ".is-listed",
                    listed.get(pair.path) + (shown ? ", by S3, too" : ""),
                    is("g" + winner.generation() + " " + value + (isTombstone(winner) ? "" : ", by S3, too")));
        }
    }

    private String word(String digest) {
        return bodies.keySet().stream()
                .filter(name -> Digests.sha256(bodies.get(name)).equals(digest))
                .findFirst()
                .orElse("other bytes than any value");
    }

    private String told(JsonNode item) {
        String value = item.path("deleted").asBoolean()
                ? "deleted"
                : word(item.path("etag").asText());
        return "g" + item.path("generation") + " " + value;
    }
}
