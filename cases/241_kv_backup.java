///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A backup that is taken beside writes is restored as a new cluster, which has the data, serves and grows.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvBackup
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS backups durability
//CLAUSES 7 before.acked 43 restored.has-* 44 cluster.ready-in-time restored.takes-* grown.*
//TIMEOUT 400
//MEMORY_MIB 1100

import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static systems.kv.Answer.ABSENT;
import static systems.kv.Answer.ACKED;
import static systems.kv.Answer.value;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import kit.Case;
import kit.Skipped;
import kit.Together;
import systems.KeyValue;
import systems.kv.Answer;
import systems.kv.Capability;
import systems.kv.KvClient;
import systems.kv.KvCluster;
import systems.kv.KvNode;

class KvBackup {
    static void main(String[] args) {
        Case.run(args, KvBackup::check);
    }

    private static final int KEYS = 40;
    private static final int CHANGES_BEFORE = 150;
    private static final int LARGE_CHARS = 100_000;
    private final Case c;
    /** For each key, the answers that a read may get after the restore. */
    private final Map<String, Set<String>> allowed = new TreeMap<>();

    private int changes;
    private Path backup;

    private KvBackup(Case c) {
        this.c = c;
    }

    static void check(Case c) {
        var run = new KvBackup(c);
        boolean grows;
        try (var old = KeyValue.cluster(c)
                .named("old")
                .nodes(3)
                .orOneNode()
                .needing(Capability.BACKUP)
                .start()) {
            c.step("keys are set, replaced and deleted", () -> run.fill(old));
            c.step("a backup is taken while that goes on", () -> run.backUp(old));
            grows = old.has(Capability.LEARNER) && old.hasPeers();
        }
        KeyValue wanted = KeyValue.cluster(c).named("new").restoredFrom(run.backup);
        try (var restored = (grows ? wanted.ids(4).later(5) : wanted.nodes(3).orOneNode()).launch()) {
            c.step("a new cluster starts from it, with its own members only", restored.members()::foundInTime);
            c.step("it has the data, and takes more", () -> run.serves(restored));
            if (grows) c.step("it gets a second member", () -> run.grow(restored));
            else
                c.note("left out: it gets a second member; "
                        + (restored.hasPeers() ? Capability.LEARNER.otherwise() : Skipped.NEEDS_PEERS));
        }
    }

    private void fill(KvCluster cluster) {
        KvClient client = cluster.client();
        String large = "x".repeat(LARGE_CHARS);
        c.require("before.acked", client.set(cluster.key("large"), large).said(), is(ACKED));
        allowed.put(cluster.key("large"), Set.of(value(large)));
        for (int i = 0; i < KEYS; i++) allowed.put(cluster.key("" + i), new HashSet<>(Set.of(ABSENT)));
        for (int i = 0; i < CHANGES_BEFORE; i++) change(cluster, client, false);
    }

    private void change(KvCluster cluster, KvClient client, boolean besideBackup) {
        String key = cluster.key("" + c.random().nextInt(KEYS));
        String text = "change " + ++changes;
        boolean deletes = c.random().nextInt(4) == 0;
        c.require("before.acked", (deletes ? client.delete(key) : client.set(key, text)).said(), is(ACKED));
        if (!besideBackup) allowed.get(key).clear();
        allowed.get(key).add(deletes ? ABSENT : value(text));
    }

    private void backUp(KvCluster cluster) {
        KvClient client = cluster.client();
        var taken = CompletableFuture.supplyAsync(leader(cluster)::backup, Thread::startVirtualThread);
        while (!taken.isDone()) change(cluster, client, true);
        backup = Together.result(taken);
        c.note(changes - CHANGES_BEFORE + " changes came beside the backup");
    }

    private static KvNode leader(KvCluster cluster) {
        return cluster.node(cluster.waitForLeader(cluster.bounds().failover()));
    }

    private void serves(KvCluster cluster) {
        holds(cluster, "restored.has-the-data", leader(cluster)::restored);
        c.check(
                "restored.takes-writes",
                cluster.client().set("after-the-restore", "new").said(),
                is(ACKED));
    }

    private void grow(KvCluster cluster) {
        cluster.members().bringIn(5);
        cluster.waitForCaughtUp(cluster.bounds().caughtUp(), 5);
        cluster.within(
                "promoted-in-time",
                cluster.bounds().promoted(),
                () -> cluster.client().changeMembership(Set.of(4, 5)).seen());
        cluster.waitForReady(Set.of(4, 5));
        holds(cluster, "grown.new-member-has-the-data", cluster.node(5)::local);
    }

    private void holds(KvCluster cluster, String id, Function<String, Answer> read) {
        allowed.forEach((key, answers) -> {
            Answer answer = cluster.within(
                    "read-in-time",
                    cluster.bounds().failover(),
                    () -> read.apply(key).seen());
            c.check(id, answer.said(), is(in(answers)));
        });
    }
}
