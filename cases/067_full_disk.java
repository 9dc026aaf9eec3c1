///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A node whose disk is full refuses what it cannot store, and never acknowledges a value that cannot be read; the others serve on.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN FullDiskOfAnObjectStore
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native faults disk power
//CLAUSES 1 full.* room.* half.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Reply;
import java.util.Map;
import java.util.TreeMap;
import kit.Case;
import kit.Digests;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;

class FullDiskOfAnObjectStore {
    static void main(String[] args) {
        Case.run(args, FullDiskOfAnObjectStore::check);
    }

    private static final int LARGE = 1_000_000;
    private static final int[] SIZES = {10, 5_000, LARGE};
    private final Case c;
    private final RimioCluster cluster;
    private final Map<String, byte[]> acknowledged = new TreeMap<>();

    FullDiskOfAnObjectStore(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c)
                .nodes(3)
                .minWriteReplicas(2)
                .totalSlots(2)
                .onLossyDisks()
                .start()) {
            var run = new FullDiskOfAnObjectStore(c, cluster);
            c.step("there is room", () -> run.puts("before"));
            c.step("nothing more fits on the disk of one node", run::full);
            c.step("there is room again", () -> run.puts("room"));
            c.step("half of a body fits, and all that describes it", run::half);
        }
    }

    void full() {
        try (var full = cluster.node(1).fillDisk()) {
            puts("full");
        }
    }

    /** A disk that is quite full refuses the record of a body, too, and so hides a body that was cut short. */
    void half() {
        RimioNode node = cluster.node(1);
        byte[] body = c.bytes(LARGE);
        Reply put;
        try (var nearlyFull = node.fillDisk(LARGE / 2)) {
            put = node.blobs().put("disk/half", body);
        }
        String whole = Digests.sha256(body);
        c.check(
                "half.get-is-whole-or-was-refused",
                told(node.blobs().get("disk/half")),
                put.status() == 201 ? is(whole) : oneOf(whole, "status 404"));
    }

    private static String told(Reply get) {
        return get.status() == 200 ? Digests.sha256(get.body()) : "status " + get.status();
    }

    /** Through node 1 and one other; only the one whose disk is full may refuse. */
    private void puts(String when) {
        for (RimioNode node : cluster.nodes().subList(0, 2))
            for (int size : when.equals("full") ? SIZES : new int[] {node == cluster.node(1) ? LARGE : 10}) {
                String path = "disk/" + when + "-" + cluster.nodes().indexOf(node) + "-" + size;
                byte[] body = c.bytes(size);
                Reply put = node.blobs().put(path, body);
                boolean mayRefuse = when.equals("full") && node == cluster.node(1);
                if (put.status() == 201) acknowledged.put(path, body);
                else c.check(when + ".put-is-done-or-refused", mayRefuse ? put.status() : 0, greaterThanOrEqualTo(500));
            }
        read(when);
    }

    private void read(String when) {
        acknowledged.forEach((path, body) -> {
            for (RimioNode node : cluster.nodes()) {
                Reply get = node.blobs().get(path);
                if (when.equals("full") && node == cluster.node(1) && get.status() >= 500) continue; // it may say so
                c.check(when + ".what-was-acknowledged-is-read", get.body(), sameBytes(body));
            }
        });
    }
}
