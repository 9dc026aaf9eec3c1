///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Whatever is wrong at the places to which a node turns, each read and repair gives the right bytes or an error.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN EveryReadInTrouble
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native s3 healing archive disk faults random
//CLAUSES 11 find.* 14 then.list-* 19 *.keeps-no-wrong-bytes *.repair-brings-* 20 *.repair-tells-*
//CLAUSES 22 *.fetches-no-other-part 23 *.read-is-right-or-5xx 28 *.read-is-right *.read-again-is-right
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import fault.DiskFileCorrupted;
import fault.DiskFileRemoved;
import fault.Injected;
import http.Reply;
import http.Upstream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import kit.Case;
import kit.Digests;
import kit.Unchecked;
import systems.redis.RedisGate;
import systems.redis.RedisStore;
import systems.rimio.HeadOffer;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.rimio.SlotDisk;
import systems.schedule.RandomRuns;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

/**
 * Each request has a path of its own, whose copies are laid out as its options say: {@code own} on the node that is
 * asked, {@code good} names the place with a sound copy, and {@code others} tells what is wrong with the other peers.
 */
class EveryReadInTrouble {
    static void main(String[] args) {
        Case.run(args, EveryReadInTrouble::check);
    }

    private static final String BUCKET = "trouble";
    private static final String PAST = "past=none,value,deleted";
    private static final String THEN = "then=list,put,delete";
    /** Large values cost much, so only a few requests have one. 070 has more sizes. */
    private static final Vocabulary WORDS = new Vocabulary(3)
            .overall(
                    "read",
                    "by=get,range,s3-get,s3-range,s3-part",
                    "value=small,parts,full-parts",
                    PAST,
                    THEN,
                    "own=lost,lost-one,head,nothing",
                    "good=lower,higher,archive,none",
                    "archive=none,gone,cut,changed,away",
                    "others=lost,lost-one,head,behind,changed,cut,emptied,500,429,parts-503,parts-hang-up")
            .overall(
                    "repair",
                    "value=empty,small,parts,full-parts",
                    "past=none,value,deleted,same",
                    THEN,
                    "own=lost,lost-one,head,behind",
                    "from=lower,higher",
                    "dry-run=first,none",
                    "others=whole,lost,lost-one,changed,500,parts-503")
            .overall(
                    "find",
                    "by=get,head,s3-get,s3-head,s3-part,if-none-match,if-match",
                    "value=small,empty,deleted",
                    "peers=lower-has,higher-has,lower-fails,both-fail",
                    "how=500,503,429,hang-up",
                    THEN)
            .overall(
                    "read",
                    "by=get",
                    "value=large",
                    "past=none",
                    "own=lost",
                    "good=higher,archive",
                    "archive=changed",
                    "others=changed");

    private static final List<String> DAMAGES = List.of("changed", "cut", "emptied");
    private static final int PART = 1000;
    /** The past is generation 9, which sorts behind 10 as text. */
    private static final int GENERATION = 10;

    private final Case c;
    /** Its write quorum is 2, so a node alone cannot tell that a path was never written. */
    private final RimioCluster strict;
    /** Its write quorum is 1, so a value that only one replica has was acknowledged. */
    private final RimioCluster loose;

    private final RedisGate archive;
    private final String folder = "cb-074-" + RedisStore.uniqueNumber() + "/";
    /** How peers answer other nodes: by a status or with "hang-up", after "parts-" only when asked for bytes. */
    private final Map<RimioNode, String> failing = new ConcurrentHashMap<>();

    private int scenes;

    EveryReadInTrouble(Case c, RimioCluster strict, RimioCluster loose) {
        this.c = c;
        this.strict = strict;
        this.loose = loose;
        archive = c.closeAtEnd(RedisGate.before(strict.redis()));
        c.closeAtEnd(strict.redis().owning(folder + "*"));
        for (RimioCluster each : List.of(strict, loose)) each.nodes().forEach(this::disguise);
    }

    private void disguise(RimioNode node) {
        node.relay().disguise(server -> request -> {
            boolean background = request.path().contains("/heal/"); // such a repair would mend what was laid out
            String how = background ? "503" : failing.getOrDefault(node, "");
            if (how.isEmpty() || how.startsWith("parts-") && !request.path().contains("/parts/"))
                return server.ask(request);
            if (how.endsWith("hang-up")) throw new IOException("no answer");
            return Upstream.Answer.bare(Integer.parseInt(how.replace("parts-", "")))
                    .with("{}".getBytes());
        });
    }

    static void check(Case c) {
        try (var strict = Rimio.cluster(c)
                        .nodes(3)
                        .minWriteReplicas(2)
                        .totalSlots(1)
                        .relayed()
                        .start();
                var loose = Rimio.cluster(c)
                        .nodes(3)
                        .minWriteReplicas(1)
                        .totalSlots(1)
                        .relayed()
                        .start()) {
            var judge = new EveryReadInTrouble(c, strict, loose);
            new RandomRuns(c, WORDS, 1).each(run -> run.follow(strict, (ask, _) -> judge.new Scene(ask).play()));
        }
    }

    /** One generation of a path. @param body null for a tombstone */
    private record Value(HeadOffer head, byte[] body, List<byte[]> parts) {
        static Value of(String path, long generation, byte[] body, int partSize) {
            if (body == null) return new Value(HeadOffer.tombstone(0, path, generation), null, List.of());
            List<byte[]> parts = IntStream.range(0, Math.ceilDiv(body.length, partSize))
                    .mapToObj(i -> Arrays.copyOfRange(body, i * partSize, Math.min(body.length, (i + 1) * partSize)))
                    .toList();
            var value = new Value(HeadOffer.meta(0, path, generation, body), body, parts);
            value.meta().put("part_size", partSize).put("part_count", parts.size());
            return value;
        }

        ObjectNode meta() {
            return head.json().withObject("/meta");
        }

        String etag() {
            return meta().path("etag").asText();
        }

        String digest(int part) {
            return parts.size() == 1 ? etag() : Digests.sha256(parts.get(part));
        }

        String file(int part) {
            return "part.%08d.%s".formatted(part, digest(part));
        }

        Path folder(RimioNode node) {
            return node.disk().generationFolder(0, head.path(), head.generation());
        }

        void to(RimioNode node) {
            for (int part = 0; part < parts.size(); part++)
                node.internal().putPart(0, digest(part), head.path(), head.generation(), part, parts.get(part));
            head.to(node);
        }

        /** Each file of this generation on a disk: "sound", or its name. */
        List<String> filesAt(RimioNode node) {
            return SlotDisk.filesBelow(folder(node)).stream()
                    .map(name -> {
                        byte[] bytes = Unchecked.orElse(
                                null, () -> Files.readAllBytes(folder(node).resolve(name)));
                        return IntStream.range(0, parts.size())
                                        .anyMatch(i -> name.equals(file(i)) && Arrays.equals(bytes, parts.get(i)))
                                ? "sound"
                                : name;
                    })
                    .toList();
        }

        boolean isWholeAt(RimioNode node) {
            return filesAt(node).stream().filter("sound"::equals).count() == parts.size()
                    && node.internal().head(0, head.path()).text("head_sha256").equals(head.headSha256());
        }
    }

    /** One request: its copies are laid out, it is sent twice in its trouble, and once more after it. */
    private final class Scene {
        private final Ask ask;
        private final String key = "k" + ++scenes + "-";
        private final String path = BUCKET + "/" + key;
        private final RimioCluster cluster;
        private final RimioNode asked;
        private final RimioNode lower;
        private final RimioNode higher;
        private final Value now;
        private final List<Injected> damage = new ArrayList<>();

        Scene(Ask ask) {
            this.ask = ask;
            cluster = has("others", "500", "429") || has("peers", "lower-fails", "both-fail") ? strict : loose;
            asked = cluster.node(ask.number("node"));
            List<RimioNode> peers = cluster.nodes().stream()
                    .limit(3)
                    .filter(node -> node != asked)
                    .toList();
            lower = peers.getFirst();
            higher = peers.getLast();
            now = value(
                    GENERATION,
                    switch (ask.option("value")) {
                        case "deleted" -> null;
                        case "empty" -> new byte[0];
                        case "small" -> c.bytes(300);
                        case "large" -> c.bytes((1 << 20) + 1);
                        case "parts" -> c.bytes(2 * PART + 1);
                        default -> c.bytes(3 * PART);
                    });
        }

        private Value value(long generation, byte[] body) {
            return Value.of(path, generation, body, ask.option("value").endsWith("parts") ? PART : 64 << 20);
        }

        private boolean has(String option, String... values) {
            return List.of(values).contains(ask.options().getOrDefault(option, ""));
        }

        void play() {
            try {
                switch (ask.operation()) {
                    case "read" -> read();
                    case "repair" -> repair();
                    default -> find();
                }
            } finally {
                mend();
            }
        }

        private void mend() {
            failing.clear();
            archive.open();
            damage.forEach(Injected::undo);
            damage.clear();
        }

        /** The generation before: as long as the value, so that only its bytes tell them apart. */
        private void past(List<RimioNode> nodes) {
            if (has("past", "none")) return;
            byte[] body = has("past", "deleted") ? null : has("past", "same") ? now.body : c.bytes(now.body.length);
            nodes.forEach(value(GENERATION - 1, body)::to);
        }

        private void lay(RimioNode node, String state) {
            if (state.equals("head")) now.head.to(node);
            else if (!List.of("nothing", "behind").contains(state)) now.to(node);
            if (state.matches("\\d+|.*hang-up|parts-.*")) failing.put(node, state);
            for (int part = 0; part < now.parts.size(); part++) {
                Path file = now.folder(node).resolve(now.file(part));
                boolean hit = part == now.parts.size() / 2;
                if (state.equals("lost") || hit && state.equals("lost-one")) {
                    Injected removed = new DiskFileRemoved(file).in(c);
                    if (node != asked) damage.add(removed);
                } else if (hit && DAMAGES.contains(state)) {
                    damage.add(new DiskFileCorrupted(file, good -> damaged(good, state)).in(c));
                }
            }
        }

        private byte[] damaged(byte[] good, String how) {
            return how.equals("changed")
                    ? c.bytes(good.length)
                    : Arrays.copyOf(good, how.equals("cut") ? good.length - 1 : 0);
        }

        private boolean isIndexed() {
            return has("own", "lost", "lost-one");
        }

        /** @return whether its copy has the right length and other bytes */
        private boolean layArchive() {
            String state = has("good", "archive") ? "whole" : ask.option("archive");
            if (state.equals("none")) return false;
            now.meta().put("archive_url", archive.url() + "/" + folder + key);
            if (state.equals("away")) archive.shut();
            boolean noDigest = now.parts.size() > 1 && !isIndexed(); // the head has none for a single part
            if (state.equals("gone") || state.equals("changed") && noDigest) return false;
            cluster.redis().set(folder + key, DAMAGES.contains(state) ? damaged(now.body, state) : now.body);
            return state.equals("changed");
        }

        private void read() {
            boolean damaged = layArchive() || has("others", "changed", "cut", "emptied");
            past(has("own", "nothing") ? List.of(lower, higher) : List.of(asked, lower, higher));
            boolean forgotten = has("own", "nothing") && has("others", "behind");
            lay(asked, ask.option("own"));
            lay(lower, has("good", "lower") ? "whole" : ask.option("others"));
            boolean spared = has("good", "archive") && has("others", "500", "429") || forgotten; // to tell the head
            lay(higher, has("good", "higher") ? "whole" : spared ? "head" : ask.option("others"));
            String id = damaged && !isIndexed()
                    ? "damaged-and-new"
                    : forgotten && !has("past", "none")
                            ? "peer-behind"
                            : has("own", "nothing") && has("others", "500", "429") ? "peer-fails" : "lost";
            for (int time = 0; time < 2; time++) {
                if (has("good", "none")) c.check(id + ".read-is-right-or-5xx", told(), is(oneOf("right", "5xx")));
                else c.check(id + ".read-is-right", told(), is("right"));
            }
            c.check(id + ".keeps-no-wrong-bytes", now.filesAt(asked), everyItem(is("sound")));
            if (has("by", "range", "s3-part") && !has("own", "lost-one"))
                c.check(id + ".fetches-no-other-part", now.filesAt(asked).size(), lessThanOrEqualTo(1));
            mend();
            if (has("good", "none")) now.to(higher);
            if (c.check(id + ".read-again-is-right", told(ask.option("by")) + ", " + told("get"), is("right, right")))
                then();
        }

        private void repair() {
            RimioNode source = has("from", "lower") ? lower : higher;
            past(List.of(asked, source));
            lay(asked, ask.option("own"));
            lay(source, ask.option("others"));
            var behind = HeadOffer.tombstone(0, path + "behind", 1);
            behind.to(source);
            List<String> paths = List.of(path + "unknown", path, behind.path());
            String id = has("others", "changed") ? "damaged-source" : "source";
            if (has("dry-run", "first")) dryRun(source, paths);
            JsonNode report =
                    asked.internal().repair(0, source.id(), paths, false).json();
            c.check(id + ".keeps-no-wrong-bytes", now.filesAt(asked), everyItem(is("sound")));
            boolean whole = now.isWholeAt(asked);
            boolean complains = report.path("errors").toString().matches(".*" + key + "(?!unknown|behind).*");
            if (has("others", "whole")) c.check(id + ".repair-brings-all", whole && !complains, is(true));
            else c.check(id + ".repair-tells-what-it-missed", whole || complains, is(true));
            c.check(
                    id + ".repair-tells-no-more-than-it-did",
                    report.path("repaired_objects").asInt(),
                    lessThanOrEqualTo(whole ? 2 : 1));
            if (!has("others", "500"))
                c.check(
                        id + ".repair-brings-the-next-path",
                        asked.internal().head(0, behind.path()).text("head_kind"),
                        is("tombstone"));
            mend();
            if (!whole) asked.internal().repair(0, source.id(), paths, false);
            if (c.check(id + ".repair-brings-all-later", now.isWholeAt(asked), is(true))
                    && c.check(id + ".read-again-is-right", told("get"), is("right"))) then();
        }

        private void dryRun(RimioNode source, List<String> paths) {
            Supplier<String> state = () -> now.filesAt(asked) + " "
                    + paths.stream()
                            .map(each -> asked.internal().head(0, each).number("generation"))
                            .toList();
            String before = state.get();
            asked.internal().repair(0, source.id(), paths, true);
            c.check("dry-run.changes-nothing", state.get(), is(before));
        }

        /** The node that is asked has never heard of the path. */
        private void find() {
            if (!has("peers", "higher-has")) now.to(lower);
            if (!has("peers", "lower-has")) now.to(higher);
            if (has("peers", "lower-fails", "both-fail")) failing.put(lower, ask.option("how"));
            if (has("peers", "both-fail")) failing.put(higher, ask.option("how"));
            for (int time = 0; time < 2; time++) {
                if (failing.isEmpty()) c.check("find.is-right", told(), is("right"));
                else c.check("find.is-right-or-5xx", told(), is(oneOf("right", "5xx")));
            }
            mend();
            c.check("find.again-is-right", told(ask.option("by")) + ", " + told("get"), is("right, right"));
            then();
        }

        /** The node goes on from what it has learnt. */
        private void then() {
            if (!has("then", "put", "delete")) {
                JsonNode items = asked.blobs()
                        .list("prefix", path, "include_deleted", "true")
                        .json()
                        .path("items");
                String facts = now.body == null ? "deleted" : now.body.length + " " + now.etag();
                c.check(
                        "then.list-has-it",
                        items.valueStream()
                                .filter(it -> it.path("path").asText().equals(path))
                                .map(it -> "g" + it.path("generation") + " "
                                        + (it.path("deleted").asBoolean()
                                                ? "deleted"
                                                : it.path("size_bytes") + " "
                                                        + it.path("etag").asText()))
                                .toList(),
                        contains("g" + GENERATION + " " + facts));
                return;
            }
            Reply write = has("then", "put")
                    ? asked.blobs().put(path, new byte[0])
                    : asked.blobs().delete(path);
            Reply get = higher.blobs().get(path);
            c.check(
                    "then.write-is-read-at-a-peer",
                    get.status() == 200
                            ? "g" + higher.blobs().generation(get) + " of " + get.body().length + " bytes"
                            : "" + get.status(),
                    is(write.status() == 201 ? "g" + (GENERATION + 1) + " of 0 bytes" : "410"));
        }

        private String told() {
            return told(ask.option("by"));
        }

        /** "right", "5xx", or what is wrong with the answer. A native range is the middle part, or within it. */
        private String told(String by) {
            int size = now.body == null ? 0 : now.body.length;
            int number = now.parts.size() / 2;
            boolean middle = by.equals("range") || by.equals("s3-part") && size > 0;
            int first = by.endsWith("range") && (number == 0 || !middle) ? size / 3 : middle ? number * PART : 0;
            int end = middle ? number * PART + now.parts.get(number).length : size;
            String range = first + "-" + (end - 1);
            Reply reply = switch (by) {
                case "get" -> asked.blobs().get(path);
                case "range" -> asked.blobs().getRange(path, "bytes=" + range);
                case "head" -> asked.blobs().head(path);
                case "s3-get" -> asked.s3().get(BUCKET, key);
                case "s3-range" -> asked.s3().get(BUCKET, key, "range", "bytes=" + range);
                case "s3-part" -> asked.s3().withQuery("GET", BUCKET, key, middle ? "partNumber=" + (number + 1) : "");
                case "s3-head" -> asked.s3().head(BUCKET, key);
                default -> refusedPut(by);
            };
            if (reply.status() >= 500) return "5xx";
            List<Integer> good = by.startsWith("if-")
                    ? List.of(412, now.body == null ? 404 : 412)
                    : now.body != null ? List.of(200, 206) : List.of(by.startsWith("s3") ? 404 : 410);
            if (!good.contains(reply.status())) return "status " + reply.status();
            if (reply.status() >= 300) return "right";
            if (!reply.etag().equals(now.etag())) return "another etag";
            if (by.endsWith("head")) return reply.header("content-length").equals("" + size) ? "right" : "another size";
            if (reply.status() == 206 && !reply.header("content-range").equals("bytes " + range + "/" + size))
                return reply.header("content-range");
            return Arrays.equals(reply.body(), Arrays.copyOfRange(now.body, first, end)) ? "right" : "wrong bytes";
        }

        /** Its condition does not hold for the value, or for the tombstone. */
        private Reply refusedPut(String by) {
            boolean none = by.equals("if-none-match") && now.body != null;
            return asked.s3()
                    .put(
                            BUCKET,
                            key,
                            c.bytes(9),
                            none ? by : "if-match",
                            none || now.body == null ? "*" : '"' + "0".repeat(64) + '"');
        }
    }
}
