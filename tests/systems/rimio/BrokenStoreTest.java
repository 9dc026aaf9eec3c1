package systems.rimio;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that served, and then leaves a case without what it needs to go on: the check that says so is red, and the set-up is not blamed. */
@Tag("long")
class BrokenStoreTest {
    private static final int NO_SUCH_SLOT = 9999;
    private static final String PATH = "box/a";

    @TempDir
    Path folder;

    private int runs;

    private interface Broken {
        void by(Case c, RimioCluster cluster) throws Exception;
    }

    private List<String> red(Broken work) {
        Result result = TestCase.run(folder.resolve("run" + ++runs), c -> {
            try (var cluster = Rimio.cluster(c).nodes(1).minWriteReplicas(1).start()) {
                c.check(
                        "blob.is-put",
                        cluster.node(1).blobs().put(PATH, c.bytes(100)).status(),
                        is(201));
                work.by(c, cluster);
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.FAIL));
        return result.telling(Verdict.FAIL).stream().map(Result.CheckResult::id).toList();
    }

    @Test
    void partsThatAreGone() {
        assertThat(
                red((c, cluster) -> {
                    cluster.node(1).disk().removeFiles(cluster.slotOf(PATH), PATH);
                    cluster.node(1).disk().removeFiles(cluster.slotOf(PATH), PATH);
                }),
                contains("999/disk.holds-the-parts"));
    }

    @Test
    void aDatabaseThatNobodyCanOpen() {
        assertThat(
                red((c, cluster) -> cluster.node(1).disk().query(NO_SUCH_SLOT, "SELECT 1")),
                contains("999/disk.database-can-be-read"));
        assertThat(
                red((c, cluster) -> {
                    int slot = cluster.slotOf(PATH);
                    cluster.node(1).kill();
                    Path database = cluster.node(1).disk().database(slot);
                    Files.deleteIfExists(database.resolveSibling(
                            database.getFileName() + "-wal")); // it may hold all of it once more
                    Files.writeString(database, "no database ".repeat(1000));
                    cluster.node(1).disk().rows(slot, PATH);
                }),
                contains("999/disk.database-can-be-read"));
    }

    @Test
    void aSlotThatNoPathFallsInto() {
        assertThat(
                red((c, cluster) -> cluster.pathsInSlot(NO_SUCH_SLOT, "box/", 1)),
                contains("999/slots.every-slot-has-paths"));
    }

    @Test
    void aReplicaThatTakesNoPart() {
        assertThat(
                red((c, cluster) ->
                        HeadOffer.meta(NO_SUCH_SLOT, PATH, 2, c.bytes(100)).withPartTo(cluster.node(1))),
                contains("999/replica.takes-parts-and-heads"));
    }

    @Test
    void aLoadWhoseObjectsAreNotTaken() {
        assertThat(
                red((c, cluster) -> {
                    cluster.node(1).kill();
                    ObjectLoad.on(c, cluster, List.of(1), ObjectLoad.Api.NATIVE);
                }),
                contains("999/load.objects-can-be-put"));
    }
}
