///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The clocks of the nodes are hours apart, jump and run fast: the last confirmed write counts, not the one with the latest time, and the cluster serves on.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvClocks
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS faults clock
//CLAUSES 40
//TIMEOUT 300
//MEMORY_MIB 1200

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ABSENT;
import static systems.kv.Answer.ACKED;
import static systems.kv.Answer.value;

import cluster.NodeClock;
import fault.WallClockWaits;
import java.time.Duration;
import kit.Case;
import kit.Skipped;
import systems.KeyValue;
import systems.kv.KvClient;
import systems.kv.KvCluster;
import systems.kv.Load;

class KvClocks {
    static void main(String[] args) {
        Case.run(args, KvClocks::check);
    }

    private static final Duration FAR = Duration.ofHours(2);
    private static final int KEYS = 20;
    private static final int JUMPS = 2;

    /** Allocators and storage libraries may have a few such waits, on which no request depends. */
    private static final int BACKGROUND_THREADS = 10;

    private final Case c;
    private final KvCluster cluster;

    private KvClocks(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        NodeClock.requireSupport();
        try (var cluster = KeyValue.cluster(c).nodes(3).orOneNode().start()) {
            var run = new KvClocks(c, cluster);
            run.requireMonotonicTimers();
            c.step("the leader's clock jumps to and fro", run::jumps);
            cluster.stepWithPeers("the next leader's clock is four hours behind that of the last one", run::behind);
        }
    }

    /** The kernel keeps the right clock: a thread whose clock is ahead would oversleep, as on no real machine. */
    private void requireMonotonicTimers() {
        long waiting = WallClockWaits.count(cluster.node(1).process().pid());
        if (waiting > BACKGROUND_THREADS)
            throw new Skipped(
                    waiting + " threads of the server wait until a time of day, which the kernel measures by the"
                            + " machine's clock, and a case can set only that of a process");
    }

    private int leader() {
        return cluster.waitForLeader(cluster.bounds().failover());
    }

    void jumps() {
        Load load = cluster.load(3, 1);
        for (int i = 0; i < JUMPS; i++) {
            try (var ahead = cluster.node(leader()).clock(FAR, 0.5)) {
                goesOn(load);
            }
            try (var behind = cluster.node(leader()).clock(FAR.negated())) {
                goesOn(load);
            }
        }
        load.stop();
    }

    private void goesOn(Load load) {
        cluster.waitForAcks(cluster.bounds().failover(), load, 20);
    }

    void behind() {
        int first = leader();
        cluster.node(first).clock(FAR);
        cluster.others(first).forEach(id -> cluster.node(id).clock(FAR.negated()));
        write("old");
        cluster.kill(first);
        cluster.waitForWrite(cluster.bounds().failover());
        write("new");
        for (int i = 0; i < KEYS; i += 2)
            c.check("deleted.acked", cluster.client().delete(key(i)).said(), is(ACKED));
        cluster.restart(first);
        cluster.waitForReady(cluster.ids());
        for (int id : cluster.ids()) {
            cluster.waitForCaughtUp(cluster.bounds().caughtUp(), id);
            for (int i = 0; i < KEYS; i += 2) {
                c.check("deleted.stays-absent", cluster.node(id).held(key(i)).said(), is(ABSENT));
                String kept = cluster.node(id).held(key(i + 1)).said();
                c.check("written.last-one-counts", kept, is(value("new " + (i + 1))));
            }
        }
    }

    private String key(int i) {
        return cluster.key("clock" + i);
    }

    private void write(String which) {
        KvClient client = cluster.client();
        for (int i = 0; i < KEYS; i++)
            c.check(which + ".acked", client.set(key(i), which + " " + i).said(), is(ACKED));
    }
}
