///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A value of several parts is repaired with every one of them, and again where one is lost later.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN RepairOfEveryPart
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS quick healing disk
//CLAUSES 19 *.each-part-is-there

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import fault.DiskFileRemoved;
import java.util.Arrays;
import java.util.List;
import kit.Case;
import systems.rimio.PartsImport;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.SlotDisk;

/** What becomes of a value of one part is judged by 026. */
class RepairOfEveryPart {
    static void main(String[] args) {
        Case.run(args, RepairOfEveryPart::check);
    }

    private static final int PART = 10_000;
    private static final int PARTS = 4;
    private final Case c;
    private final RimioCluster cluster;
    private final String path;
    private final int slot;
    private final byte[] body;

    RepairOfEveryPart(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        path = cluster.path("parts/large");
        slot = cluster.slotOf(path);
        body = c.bytes(PARTS * PART - 1);
        PartsImport.of(cluster, path, body, PART);
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(2).start()) {
            var run = new RepairOfEveryPart(c, cluster);
            c.step("a node that has nothing of the value gets all of it", () -> run.repaired("new"));
            c.step("a node that lost the last part gets it back", run::lost);
        }
    }

    private void repaired(String when) {
        var report = cluster.node(2).internal().repair(slot, cluster.node(1).id(), List.of(path), false);
        c.check(when + ".has-no-errors", report.json().path("errors").size(), is(0));
        for (int part = 0; part < PARTS; part++)
            c.check(
                    when + ".each-part-is-there",
                    cluster.node(2).internal().part(slot, path, 1, part).body(),
                    sameBytes(Arrays.copyOfRange(body, part * PART, Math.min(body.length, (part + 1) * PART))));
        c.check(when + ".reads-whole", cluster.node(2).blobs().get(path).body(), sameBytes(body));
    }

    void lost() {
        var folder = cluster.node(2).disk().generationFolder(slot, path, 1);
        new DiskFileRemoved(folder.resolve(SlotDisk.filesBelow(folder).getLast())).in(c);
        repaired("lost");
    }
}
