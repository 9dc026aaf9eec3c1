///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION In each trouble of peers and archive, each write by each interface is done in full or refused, also when it is sent again.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN EveryWriteInTrouble
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native s3 quorum archive faults random
//CLAUSES 1 *.is-read-everywhere one-fails.* 4 both-fail.* *.counts-no-more-replicas-than-have-it 6 again.*
//CLAUSES 7 repeat.* 26 archive-fails.*
//TIMEOUT 240

import static org.hamcrest.Matchers.*;

import http.Reply;
import http.Upstream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Digests;
import kit.Unchecked;
import systems.redis.RedisStore;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.schedule.RandomRuns;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

/**
 * Each write has a path of its own. The places {@code at} fail {@code requests} that the write sends them, as
 * {@code how} says; with "unheard" a peer does what it is asked, and its answer is lost.
 */
class EveryWriteInTrouble {
    static void main(String[] args) {
        Case.run(args, EveryWriteInTrouble::check);
    }

    private static final String BUCKET = "trouble";
    private static final String BY = "by=native,write-id,s3,s3-if";
    private static final String WRITE = "write=empty,small,same,delete";
    private static final String PAST = "past=none,value,deleted";
    private static final String AGAIN = "again=same,other-bytes";
    private static final String HOW = "how=500,503,429,404,409,hang-up,unheard";
    private static final String REQUESTS = "requests=all,first,second";
    /** Large values cost much, so only a few writes have one. */
    private static final Vocabulary WORDS = new Vocabulary(3)
            .overall("both-fail", BY, WRITE, PAST, AGAIN, HOW, REQUESTS)
            .overall("one-fails", BY, WRITE, PAST, "how=500,404,hang-up", REQUESTS, "at=lower,higher")
            .overall("archive-fails", BY, WRITE, PAST, AGAIN, "how=away,refuses")
            .overall("both-fail", "by=native", "write=large", "past=value", "again=same", "how=500", "requests=first");

    private static final Duration COPIED = Duration.ofSeconds(3);
    private static final String IN_FULL = "done in full";
    private static final String NOTHING = "nothing";

    /** @param seen counts the requests that the peer got of one write */
    private record Trouble(String how, String requests, AtomicInteger seen) {
        Upstream.Answer answer(Upstream server, Upstream.Request request) throws IOException {
            int number = seen.incrementAndGet();
            if (!requests.equals("all") && number != (requests.equals("first") ? 1 : 2)) return server.ask(request);
            if (how.equals("unheard")) server.ask(request);
            if (!how.matches("\\d+")) throw new IOException("no answer");
            return Upstream.Answer.bare(Integer.parseInt(how)).with("{}".getBytes());
        }
    }

    private final Case c;
    private final RimioCluster cluster;
    private final Map<RimioNode, Trouble> failing = new ConcurrentHashMap<>();
    private int scenes;

    EveryWriteInTrouble(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        for (RimioNode node : cluster.nodes())
            node.relay().disguise(server -> request -> {
                Trouble trouble = failing.get(node);
                return trouble == null ? server.ask(request) : trouble.answer(server, request);
            });
    }

    static void check(Case c) {
        var wanted = Rimio.cluster(c)
                .nodes(3)
                .minWriteReplicas(2)
                .totalSlots(1)
                .relayed()
                .registry(RedisStore.own(c));
        try (var cluster = wanted.archive("archive").start()) {
            var judge = new EveryWriteInTrouble(c, cluster);
            new RandomRuns(c, WORDS, 1).each(run -> run.follow(cluster, (ask, _) -> judge.new Scene(ask).play()));
        }
    }

    private void refuseWrites(boolean on) {
        try (var redis = cluster.redis().connect()) {
            redis.configSet("min-replicas-to-write", on ? "1" : "0");
        }
    }

    /** One write: it is sent twice in its trouble, and once more after it. */
    private final class Scene {
        private final Ask ask;
        private final String key = "k" + ++scenes;
        private final String path = BUCKET + "/" + key;
        private final RimioNode asked;
        private final byte[] first = c.bytes(300);
        private String id = "w1";
        /** Null for a delete. */
        private byte[] body;

        private String digest;

        Scene(Ask ask) {
            this.ask = ask;
            asked = cluster.node(ask.number("node"));
            writes(
                    switch (ask.option("write")) {
                        case "empty" -> new byte[0];
                        case "small" -> c.bytes(first.length);
                        case "large" -> c.bytes((1 << 20) + 1);
                        case "same" -> first;
                        default -> null;
                    });
        }

        private void writes(byte[] bytes) {
            body = bytes;
            digest = bytes == null ? NOTHING : Digests.sha256(bytes);
        }

        private boolean has(String option, String value) {
            return value.equals(ask.option(option));
        }

        void play() {
            boolean held = has("past", "value") || body == null && has("past", "none"); // there is something to delete
            if (held || has("past", "deleted"))
                cluster.node(ask.number("node") % 3 + 1).blobs().put(path, first);
            if (has("past", "deleted")) asked.blobs().delete(path);
            String kind = ask.operation();
            boolean done = kind.equals("archive-fails") ? besideArchive(held) : besidePeers(kind);
            if (done || has("again", "other-bytes")) {
                id = done ? "w2" : id;
                writes(c.bytes(first.length));
            }
            Reply again = send();
            if (!c.check("again.is-done", again.status(), is(oneOf(200, 201, 204, body == null ? 410 : 201)))) return;
            judgeDone("again", again);
            for (RimioNode node : cluster.nodes()) c.check("again.is-read-everywhere", read(node), is(digest));
        }

        private boolean besidePeers(String kind) {
            List<RimioNode> peers = cluster.nodes().stream()
                    .limit(3)
                    .filter(node -> node != asked)
                    .toList();
            if (kind.equals("one-fails")) peers = List.of(has("at", "lower") ? peers.getFirst() : peers.getLast());
            try {
                for (int time = 0; time < 2; time++) {
                    for (RimioNode peer : peers)
                        failing.put(peer, new Trouble(ask.option("how"), ask.option("requests"), new AtomicInteger()));
                    Reply reply = send();
                    if (kind.equals("one-fails")) c.check(kind + ".is-done", reply.status(), lessThan(500));
                    if (reply.status() < 500) return judgeDone(kind, reply);
                }
                return false;
            } finally {
                failing.clear();
            }
        }

        /** A delete needs no archive. */
        private boolean besideArchive(boolean held) {
            if (has("how", "away")) cluster.archive().shut();
            else refuseWrites(true);
            try {
                for (int time = 0; time < 2; time++) {
                    Reply reply = send();
                    if (reply.status() < 500) return judgeDone("archive-fails", reply);
                }
                for (RimioNode node : cluster.nodes())
                    c.check("archive-fails.former-value-stays", read(node), is(held ? Digests.sha256(first) : NOTHING));
                return false;
            } finally {
                if (has("how", "away")) cluster.archive().open();
                else refuseWrites(false);
            }
        }

        private Reply send() {
            if (has("by", "native"))
                return body == null ? asked.blobs().delete(path) : asked.blobs().put(path, body);
            if (has("by", "write-id"))
                return body == null
                        ? asked.blobs().delete(path, id)
                        : asked.blobs().put(path, body, id);
            if (body == null) return asked.s3().delete(BUCKET, key);
            boolean condition = has("by", "s3-if") && !has("past", "none"); // 074 asks a node that knows nothing
            return condition
                    ? asked.s3().put(BUCKET, key, body, "if-none-match", '"' + "0".repeat(64) + '"')
                    : asked.s3().put(BUCKET, key, body);
        }

        private boolean judgeDone(String kind, Reply reply) {
            c.requireWithin(COPIED, kind + ".is-refused-or-done-in-full", this::stored, is(IN_FULL));
            if (!reply.json().has("committed_replicas")) return true;
            c.requireWithin(
                    COPIED,
                    kind + ".counts-no-more-replicas-than-have-it",
                    () -> (long) holders().size(),
                    greaterThanOrEqualTo(reply.number("committed_replicas")));
            if (!has("by", "write-id")) return true;
            Reply repeat = send();
            c.check("repeat.answers-as-before", repeat.status() + " " + facts(repeat), is("200 " + facts(reply)));
            return true;
        }

        private static String facts(Reply put) {
            return "g" + put.number("generation") + " " + put.number("size_bytes") + " " + put.text("etag");
        }

        private String read(RimioNode node) {
            Reply get = node.blobs().get(path);
            if (get.status() != 200) return get.status() == 404 || get.status() == 410 ? NOTHING : "" + get.status();
            return Arrays.equals(get.body(), body) ? digest : Digests.sha256(get.body());
        }

        /** The generation on each replica that has the write. A read of the path might mend them, so there is none. */
        private List<Long> holders() {
            return cluster.nodes().stream()
                    .map(this::generationAt)
                    .filter(generation -> generation > 0)
                    .toList();
        }

        private long generationAt(RimioNode node) {
            Reply head = node.internal().head(0, path);
            long generation = head.number("generation");
            if (body == null) return head.text("head_kind").equals("tombstone") ? generation : 0;
            Path part = node.disk().generationFolder(0, path, generation).resolve("part.00000000." + digest);
            boolean whole = Arrays.equals(Unchecked.orElse(new byte[0], () -> Files.readAllBytes(part)), body);
            return whole && head.json().at("/meta/etag").asText().equals(digest) ? generation : 0;
        }

        private String stored() {
            List<Long> held = holders();
            if (held.size() < cluster.writeQuorum()) return "on " + held.size() + " disks";
            boolean archived = body == null || Arrays.equals(cluster.archive().value(path, held.getFirst()), body);
            return archived ? IN_FULL : "not in the archive";
        }
    }
}
