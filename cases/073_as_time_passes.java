///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Data that is a year old outlives restarts and the work that nodes do in the background, also after that work failed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN AsTimePasses
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS archive lifecycle faults
//WEIGHT 0
//CLAUSES 7 repeat.* 29 failed.* idle.* untold.*
//CLAUSES 54 record.* 56 old.* quiet.* 57 record.*
//TIMEOUT 240

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import fault.Injected;
import http.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import kit.Case;
import kit.Digests;
import kit.Leftovers;
import systems.redis.RedisStore;
import systems.rimio.HeadOffer;
import systems.rimio.PartsImport;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;
import systems.rimio.SlotDisk;
import systems.s3.S3Document;

/** It waits for rounds of the archive loop (10 s) and of the registry's heartbeat (20 s), and computes little. */
class AsTimePasses {
    static void main(String[] args) {
        Case.run(args, AsTimePasses::check);
    }

    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final Duration IDLE = Duration.ofSeconds(32);
    private static final int LARGE = 1_100_000;
    private static final int PART = 1000;
    private static final int GENERATIONS = 11;
    private final Case c;
    private final RimioCluster cluster;
    private final RimioNode first;
    /** The state of each path: its generation, and the digest of its value or "deleted". */
    private final Map<String, String> owed = new TreeMap<>();
    /** A path, and its value of several parts. */
    private final String inParts;

    private final byte[] whole;
    private long idleUntilMs;
    private HeadOffer untold;
    private Injected errors;
    private List<HeadOffer> waiting;

    AsTimePasses(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        first = cluster.node(1);
        inParts = cluster.pathsInSlot(0, "parts/", 1).getFirst();
        whole = c.bytes(GENERATIONS * PART + 1);
    }

    /** Four clusters let the same half minute pass, each in its own way. */
    static void check(Case c) {
        try (var calm = Rimio.cluster(c)
                        .nodes(3)
                        .minWriteReplicas(2)
                        .totalSlots(2)
                        .relayed()
                        .start();
                var idle = wanted(c)
                        .registry(RedisStore.own(c))
                        .namespace("default")
                        .prepare();
                var deaf = wanted(c).relayed().start();
                var cluster = wanted(c).start()) {
            var run = new AsTimePasses(c, cluster);
            var quiet = new Quiet(c, calm);
            c.step("one cluster idles, on a registry that refuses writes", () -> run.begin(idle));
            c.step("one gets values in each way, and is left alone with a failing node", quiet::fill);
            c.step("one cannot tell a replica of a copy", () -> run.failingReplica(deaf));
            c.step("one gets values and tombstones, which become a year old", run::old);
            c.step("its archive is away for three rounds", run::failedRounds);
            c.step("all troubles end, and each value gets its copy", () -> run.afterwards(idle, deaf));
            c.step("nothing old has gone", run::kept);
            c.step("the cluster that was left alone has forgotten nothing", quiet::judge);
        }
    }

    private static Rimio wanted(Case c) {
        return Rimio.archivingLate(c)
                .nodes(2)
                .minWriteReplicas(2)
                .totalSlots(2)
                .archive("cb-073-" + RedisStore.uniqueNumber());
    }

    /** One node starts and one joins. The registry also has a record of a slot that makes no sense. */
    void begin(RimioCluster idle) {
        idle.node(1).start();
        c.require("join.serves", idle.node(2).startByJoin(idle.config().registryUrl()), is("serves"));
        idle.redis().set(idle.profile().keyPrefix() + ":default:slots:9999", new byte[] {'{'});
        refuseWrites(idle, true);
        idleUntilMs = c.elapsedMs() + IDLE.toMillis();
    }

    private static void refuseWrites(RimioCluster of, boolean on) {
        try (var redis = of.redis().connect()) {
            redis.configSet("min-replicas-to-write", on ? "1" : "0");
        }
    }

    private void written(String path, int times) {
        for (int generation = 1; generation <= times; generation++) {
            byte[] body = c.bytes(100);
            c.require("put.is-201", first.blobs().put(path, body).status(), is(201));
            owed.put(path, "g" + generation + " " + Digests.sha256(body));
        }
    }

    private void deleted(String path, int writes) {
        written(path, writes);
        c.require("delete.is-204", first.blobs().delete(path).status(), is(oneOf(200, 204)));
        owed.put(path, "g" + (writes + 1) + " deleted");
    }

    void old() {
        List<Injected> clocks =
                cluster.nodes().stream().map(node -> node.clock(YEAR.negated())).toList();
        written("old/once", 1);
        written("old/often", GENERATIONS);
        deleted("old/deleted", 1);
        deleted("old/deleted-as-tenth", 9);
        clocks.forEach(Injected::undo);
        cluster.nodes().forEach(RimioNode::kill);
        long then = Instant.now().minus(YEAR).toEpochMilli();
        for (RimioNode node : cluster.nodes())
            Leftovers.tree(node.disk().folder()).forEach(file -> file.toFile().setLastModified(then));
        cluster.nodes().forEach(RimioNode::launch);
        cluster.awaitReady();
        first.blobs().put("named", new byte[9], "w");
    }

    /** A large value without a copy for each node that leads a slot. */
    private List<HeadOffer> late(RimioCluster of) {
        List<HeadOffer> late = IntStream.range(0, 2)
                .mapToObj(slot ->
                        HeadOffer.meta(slot, of.pathsInSlot(slot, "late/", 1).getFirst(), 1, c.bytes(LARGE)))
                .toList();
        late.forEach(offer -> of.nodes().forEach(offer::withPartTo));
        return late;
    }

    private void archived(String id, RimioCluster of, List<HeadOffer> late) {
        for (HeadOffer offer : late) {
            for (RimioNode node : of.nodes())
                c.requireWithin(
                        BOUND,
                        id + ".is-archived-in-time",
                        () -> node.internal()
                                .head(offer.slot(), offer.path())
                                .json()
                                .at("/meta/archive_url")
                                .asText(),
                        of.archive().leadingTo(offer.path(), 1));
            c.check(id + ".copy-is-whole", of.archive().value(offer.path(), 1), sameBytes(offer.body()));
        }
    }

    void failedRounds() {
        cluster.archive().shut();
        waiting = late(cluster);
        PartsImport.of(cluster, inParts, whole, PART);
        c.check("failed.put-is-5xx", first.blobs().put("refused", whole).status(), greaterThanOrEqualTo(500));
        cluster.pass(Duration.ofMillis(Math.max(0, idleUntilMs - c.elapsedMs())));
        c.check("failed.put-is-5xx", first.blobs().put("refused", whole).status(), greaterThanOrEqualTo(500));
    }

    void failingReplica(RimioCluster deaf) {
        untold = HeadOffer.meta(0, deaf.pathsInSlot(0, "told-later/", 1).getFirst(), 1, c.bytes(100));
        errors = deaf.node(2).answersErrors(500);
        deaf.nodes().forEach(untold::withPartTo);
    }

    /** 040 waits until the record of a dead node is gone; here its time to live tells. */
    void afterwards(RimioCluster idle, RimioCluster deaf) {
        cluster.archive().open();
        errors.undo();
        refuseWrites(idle, false);
        archived("idle", idle, late(idle));
        archived("failed", cluster, waiting);
        c.requireWithin(
                BOUND, "failed.is-archived-in-time", () -> cluster.archive().value(inParts, 1), notNullValue());
        c.check("failed.copy-is-whole", cluster.archive().value(inParts, 1), sameBytes(whole));
        archived("untold", deaf, List.of(untold));
        try (var redis = idle.redis().connect()) {
            for (RimioNode node : idle.nodes())
                c.checkWithin(
                        BOUND,
                        "record.is-renewed-and-has-an-end",
                        () -> redis.ttl(idle.profile().keyPrefix() + ":default:nodes:" + node.id()),
                        both(greaterThan(35L)).and(lessThanOrEqualTo(65L)));
        }
    }

    /** The disks are looked at first: a read would fetch a lost part from the archive. */
    void kept() {
        c.check(
                "repeat.is-still-known",
                first.blobs().put("named", new byte[9], "w").status(),
                is(200));
        for (RimioNode node : cluster.nodes())
            owed.forEach((path, state) -> {
                String held = node.disk().holding(cluster.slotOf(path), path).replaceFirst("^meta ", "g");
                c.check("old.is-on-the-disk", held.replaceFirst("^tombstone (.*)", "g$1 deleted"), is(state));
                Reply get = node.blobs().get(path);
                c.check("old.is-read", state, endsWith(get.status() == 410 ? "deleted" : Digests.sha256(get.body())));
            });
        owed.forEach((path, state) -> c.check(
                "old.goes-on-counting",
                first.blobs().put(path, c.bytes(9)).number("generation"),
                is(Long.parseLong(state.split("[g ]")[1]) + 1)));
        try (var redis = cluster.redis().connect()) {
            List<String> keys = new ArrayList<>(cluster.archive().keys());
            keys.addAll(cluster.redis().keys("*:" + cluster.config().namespace() + ":[bs]*")); // state and slots
            c.check(
                    "old.keys-have-no-end",
                    keys.stream().filter(key -> redis.ttl(key) > 0).toList(),
                    empty());
        }
    }

    /** All that can be seen of a cluster is the same after a time without requests. */
    private static final class Quiet {
        private static final Duration TIME = Duration.ofSeconds(41);
        private final Case c;
        private final RimioCluster cluster;
        private final RimioNode first;
        private final Map<String, byte[]> values = new TreeMap<>();
        private final Map<String, Supplier<Object>> looks = new LinkedHashMap<>();
        private final Map<String, Object> before = new HashMap<>();
        private long untilMs;
        private Injected errors;

        Quiet(Case c, RimioCluster cluster) {
            this.c = c;
            this.cluster = cluster;
            first = cluster.node(1);
        }

        private void put(String path, int times) {
            values.put(path, c.bytes(100));
            for (int i = 0; i < times; i++) first.blobs().put(path, values.get(path), "w" + i);
        }

        void fill() {
            for (String path : List.of("q/once", "q/once/below", "q/revived", "q/fetched", "q/deleted")) put(path, 1);
            put("q/often", GENERATIONS);
            for (String path : List.of("q/revived", "q/deleted")) first.blobs().delete(path);
            first.blobs().put("q/revived", values.get("q/revived"));
            first.disk().removeFiles(cluster.slotOf("q/fetched"), "q/fetched");
            for (String path : List.of("q/read", "q/repaired")) {
                values.put(path, c.bytes(GENERATIONS * PART));
                PartsImport.of(cluster, path, values.get(path), PART);
            }
            for (RimioNode node : cluster.nodes()) {
                for (String path : List.of("q/fetched", "q/read")) node.blobs().get(path);
                for (String path : List.of("q/read", "q/repaired"))
                    node.internal().repair(cluster.slotOf(path), first.id(), List.of(path), false);
            }
            errors = cluster.node(3).answersErrors(500);
            missed();
            cluster.nodes().forEach(this::watch);
            looks.forEach((name, look) -> before.put(name, look.get()));
            cluster.expireNodeRecords(); // a heartbeat brings them back
            untilMs = c.elapsedMs() + TIME.toMillis();
        }

        private void missed() {
            for (int i = 0; i < 5; i++) first.blobs().put("missed", new byte[9]);
        }

        /** Disks and lists come first, since other requests may wake or mend what they show. */
        private void watch(RimioNode node) {
            Map<String, Integer> slots = new TreeMap<>();
            values.keySet().forEach(path -> slots.put(path, cluster.slotOf(path)));
            slots.forEach((path, slot) -> {
                long generation = node.internal().head(slot, path).number("generation");
                looks.put(
                        node + " holds " + path,
                        () -> SlotDisk.filesBelow(node.disk().generationFolder(slot, path, generation)));
            });
            String token = S3Document.of(node.s3().list("q", "max-keys", "2")).text("NextContinuationToken");
            looks.put(
                    node + " lists",
                    () -> node.blobs()
                            .list("prefix", "q/", "include_deleted", "true")
                            .json());
            looks.put(
                    node + " pages on",
                    () -> S3Document.of(node.s3().list("q", "continuation-token", token))
                            .keys());
            slots.keySet()
                    .forEach(path -> looks.put(node + " reads " + path, () -> {
                        Reply get = node.blobs().get(path);
                        return get.status() + " g" + node.blobs().generation(get) + " " + Digests.sha256(get.body());
                    }));
            looks.put(node + " sees", () -> cluster.healthyAsSeenBy(node));
        }

        void judge() {
            cluster.pass(Duration.ofMillis(Math.max(0, untilMs - c.elapsedMs())));
            looks.forEach((name, look) ->
                    c.check("quiet.is-as-before", name + ": " + look.get(), is(name + ": " + before.get(name))));
            Reply repeat = first.blobs().put("q/often", values.get("q/often"), "w0");
            c.check("repeat.is-still-known", repeat.status(), is(200));
            missed();
            errors.undo();
            int slot = cluster.slotOf("q/once");
            for (RimioNode writer : cluster.nodes()) {
                writer.blobs().put("q/once", values.get("q/once"));
                long generation = cluster.newestHead("q/once").number("generation");
                for (RimioNode node : cluster.nodes())
                    c.checkWithin(
                            Duration.ofSeconds(3),
                            "quiet.write-reaches-all",
                            () -> node.internal().head(slot, "q/once").number("generation"),
                            is(generation));
            }
        }
    }
}
