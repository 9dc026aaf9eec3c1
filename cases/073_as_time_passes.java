///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Data that is a year old outlives restarts and the work that nodes do in the background, also after that work failed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN AsTimePasses
//DEPS ../lib/Casebook.java
//SYSTEM rimio
//NEEDS redis
//TAGS archive lifecycle faults
//CLAUSES 7 repeat.* 29 failed.* idle.* 54 record.* 56 old.* 57 record.*
//TIMEOUT 240

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import fault.Injected;
import http.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

/** It waits for rounds of the archive loop (10 s) and of the registry's heartbeat (20 s), and computes little. */
class AsTimePasses {
    static void main(String[] args) { Case.run(args, AsTimePasses::check); }

    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration ROUND = Duration.ofSeconds(11);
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
    private long idleUntilMs;
    private HeadOffer untold;

    AsTimePasses(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        first = cluster.node(1);
    }

    static void check(Case c) {
        try (var idle = wanted(c).registry(RedisStore.own(c)).namespace("default").prepare();
             var cluster = wanted(c).relayed().start()) {
            var run = new AsTimePasses(c, cluster);
            c.step("a second cluster idles, on a registry that refuses writes", () -> run.begin(idle));
            c.step("values and tombstones are written, and become a year old", run::old);
            c.step("the archive is away for a round", run::failedRound);
            c.step("a replica fails for a round", run::failedReplica);
            c.step("the idle nodes renew their records, and still archive", () -> run.afterIdling(idle));
            c.step("the replica that failed is told", () -> run.archived("failed", cluster, List.of(run.untold)));
            c.step("nothing old has gone", run::kept);
        }
    }

    private static Rimio wanted(Case c) {
        return Rimio.archivingLate(c).nodes(2).minWriteReplicas(2).totalSlots(2)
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
        try (var redis = of.redis().connect()) { redis.configSet("min-replicas-to-write", on ? "1" : "0"); }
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
        List<Injected> clocks = cluster.nodes().stream().map(node -> node.clock(YEAR.negated())).toList();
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
        List<HeadOffer> late = IntStream.range(0, 2).mapToObj(slot ->
            HeadOffer.meta(slot, of.pathsInSlot(slot, "late/", 1).getFirst(), 1, c.bytes(LARGE))).toList();
        late.forEach(offer -> of.nodes().forEach(offer::withPartTo));
        return late;
    }

    private void archived(String id, RimioCluster of, List<HeadOffer> late) {
        for (HeadOffer offer : late) {
            for (RimioNode node : of.nodes()) c.requireWithin(BOUND, id + ".is-archived-in-time",
                () -> node.internal().head(offer.slot(), offer.path()).json().at("/meta/archive_url").asText(),
                of.archive().leadingTo(offer.path(), 1));
            c.check(id + ".copy-is-whole", of.archive().value(offer.path(), 1), sameBytes(offer.body()));
        }
    }

    void failedRound() {
        cluster.archive().shut();
        List<HeadOffer> late = late(cluster);
        String inParts = cluster.pathsInSlot(0, "parts/", 1).getFirst();
        byte[] whole = c.bytes(GENERATIONS * PART + 1);
        PartsImport.of(cluster, inParts, whole, PART);
        cluster.pass(ROUND);
        cluster.archive().open();
        archived("failed", cluster, late);
        c.checkWithin(BOUND, "failed.copy-is-whole", () -> cluster.archive().value(inParts, 1), sameBytes(whole));
    }

    void failedReplica() {
        String path = cluster.pathsInSlot(0, "told-later/", 1).getFirst();
        untold = HeadOffer.meta(0, path, 1, c.bytes(100));
        try (var _ = cluster.node(2).answersErrors(500)) {
            cluster.nodes().forEach(untold::withPartTo);
            cluster.pass(ROUND);
        }
    }

    /** 040 waits until the record of a dead node is gone; here its time to live tells. */
    void afterIdling(RimioCluster idle) {
        idle.pass(Duration.ofMillis(Math.max(0, idleUntilMs - c.elapsedMs())));
        refuseWrites(idle, false);
        archived("idle", idle, late(idle));
        try (var redis = idle.redis().connect()) {
            for (RimioNode node : idle.nodes()) c.checkWithin(BOUND, "record.is-renewed-and-has-an-end",
                () -> redis.ttl(idle.profile().keyPrefix() + ":default:nodes:" + node.id()),
                both(greaterThan(35L)).and(lessThanOrEqualTo(65L)));
        }
    }

    /** The disks are looked at first: a read would fetch a lost part from the archive. */
    void kept() {
        c.check("repeat.is-still-known", first.blobs().put("named", new byte[9], "w").status(), is(200));
        for (RimioNode node : cluster.nodes()) owed.forEach((path, state) -> {
            String held = node.disk().holding(cluster.slotOf(path), path).replaceFirst("^meta ", "g");
            c.check("old.is-on-the-disk", held.replaceFirst("^tombstone (.*)", "g$1 deleted"), is(state));
            Reply get = node.blobs().get(path);
            c.check("old.is-read", state, endsWith(get.status() == 410 ? "deleted" : Digests.sha256(get.body())));
        });
        owed.forEach((path, state) -> c.check("old.goes-on-counting",
            first.blobs().put(path, c.bytes(9)).number("generation"), is(Long.parseLong(state.split("[g ]")[1]) + 1)));
    }
}
