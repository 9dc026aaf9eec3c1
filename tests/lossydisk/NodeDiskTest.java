package lossydisk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import cluster.DiskMode;
import cluster.LossyDisk;
import cluster.LossyDisks;
import cluster.Node;
import cluster.Port;
import fault.BreakableNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's own calls on a lossy disk, with FUSE and without. */
@Tag("long")
class NodeDiskTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path temp;

    /** A node that runs a shell script in its folder, and then waits. */
    private record Scripted(Case c, LossyDisk disk, Node node) {
        static Scripted on(Case c, boolean traced) {
            if (!traced) LossyDisks.useFuse(c);
            DiskMode.EXT4.select(c);
            LossyDisk disk = LossyDisks.under(c, List.of("n1")).all().getFirst();
            return new Scripted(
                    c, disk, c.closeAtEnd(new Node(c, "n1", List.of(Port.free()), List.of("sh"), Map.of())));
        }

        void start(String script) {
            node.start(List.of("sh", "-c", script + "; echo ended $$; exec sleep 60"), disk.folder());
        }

        void run(String script) {
            start(script);
            awaitEnd();
        }

        void awaitEnd() {
            c.requireWithin(LIMIT, "script.ends", node::logTail, containsString("ended " + node.incarnation()));
        }

        void losePower() {
            new BreakableNode(c, node, () -> true).losePower();
        }

        String read(String name) throws IOException {
            Path file = disk.folder().resolve(name);
            return Files.exists(file) ? Files.readString(file).strip() : "";
        }
    }

    private void passes(Case.Body body) {
        Result result = TestCase.run(temp, body);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @ParameterizedTest(name = "traced: {0}")
    @ValueSource(booleans = {false, true})
    void aFileThatComesBackKeepsItsTimeAndInodeNumber(boolean traced) {
        passes(c -> {
            var server = Scripted.on(c, traced);
            String stamps = "stat -c '%i %y' renamed deleted";
            server.run("echo a >renamed; echo b >deleted; " + stamps + " >before; sync renamed deleted before ."
                    + "; mv renamed other; rm deleted; touch x y; sleep 0.02");
            server.losePower();
            server.run(stamps + " >after");
            c.check("stamps.stay", server.read("after"), is(server.read("before")));
        });
    }

    @ParameterizedTest(name = "traced: {0}")
    @ValueSource(booleans = {false, true})
    void aSyncOfTheFileSystemKeepsAllFiles(boolean traced) {
        passes(c -> {
            var it = Scripted.on(c, traced);
            it.run("echo 1 >first; sync -f .; echo 2 >second");
            it.losePower();
            c.check("syncfs.keeps-earlier-writes", it.read("first") + it.read("second"), is("1"));
            it.run("echo 3 >third; sync; echo 4 >fourth");
            it.losePower();
            c.check("sync.keeps-earlier-writes", it.read("third") + it.read("fourth"), is("3"));
        });
    }

    @ParameterizedTest(name = "traced: {0}")
    @ValueSource(booleans = {false, true})
    void aServerListsItsFolderAfterAPowerLoss(boolean traced) {
        passes(c -> {
            var server = Scripted.on(c, traced);
            c.check("disk.is-the-chosen-one", server.disk().all().seeAllProcesses(), is(!traced));
            server.run("mkdir data; echo a >data/kept; sync data/kept; echo b >data/lost");
            server.losePower();
            server.run("ls data >listed");
            c.check("listing.has-the-synced-file", server.read("listed"), is("kept"));
        });
    }

    @ParameterizedTest(name = "traced: {0}")
    @ValueSource(booleans = {false, true})
    void aDeletedOpenFileNeitherShowsNorKeepsItsFolder(boolean traced) {
        passes(c -> {
            var server = Scripted.on(c, traced);
            server.run("mkdir sort; exec 3>sort/run 4<sort/run; echo a >&3; rm sort/run; ls -A sort >listed"
                    + "; rmdir sort; echo b >&3; read a <&4; read b <&4; echo $a$b >content; exec 3>&- 4<&-; sync");
            c.check("deleted-file.is-not-listed", server.read("listed"), is(""));
            c.check("folder.is-removed", Files.exists(server.disk().folder().resolve("sort")), is(false));
            c.check("open-file.still-works", server.read("content"), is("ab"));
            server.losePower();
            c.check("folder.stays-removed", Files.exists(server.disk().folder().resolve("sort")), is(false));
        });
    }

    @Test
    void unsyncedDataSurvivesAKillAndNotTheNextPowerLoss() {
        passes(c -> {
            var it = Scripted.on(c, true);
            it.run("echo 1 >kept; sync kept; echo 2 >>kept");
            it.node().kill();
            it.run("cp kept seen; sync seen");
            it.losePower();
            c.check("kill.keeps-the-cache", it.read("seen"), is("1\n2"));
            c.check("power-loss.drops-the-cache", it.read("kept"), is("1"));
        });
    }

    @Test
    void aFileThatIsWrittenBetweenTwoStartsIsKept() {
        passes(c -> {
            var it = Scripted.on(c, true);
            it.run("echo 1 >log; sync log");
            it.node().kill();
            Files.writeString(it.disk().folder().resolve("settings"), "new");
            it.run("echo 2 >>log");
            it.losePower();
            c.check("foreign-file.is-kept", it.read("settings") + it.read("log"), is("new1"));
        });
    }

    @Test
    void aWriteThatTheTracerMissedLeavesThePowerLossUndecided() {
        Result result = TestCase.run(temp, c -> {
            var it = Scripted.on(c, true);
            it.run("echo 1 >log; sync log");
            Files.writeString(it.disk().folder().resolve("log"), "another");
            it.losePower();
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("add --fuse"));
    }

    @Test
    void aTracedDiskRunsFullAndFailsCalls() {
        passes(c -> {
            var it = Scripted.on(c, true);
            it.disk().settle();
            try (var _ = new BreakableNode(c, it.node(), () -> true).fillDisk()) {
                it.run("LC_ALL=C head -c 9 /dev/zero >data");
                c.check("write.finds-no-space", it.node().logTail(), containsString("No space left on device"));
            }
            it.node().kill();
            it.disk().failNext("fsync");
            it.run("echo 1 >data; LC_ALL=C sync data");
            c.check("fsync.fails", it.node().logTail(), containsString("Input/output error"));
        });
    }

    @Test
    void aTracedDiskHoldsBackSyncs() {
        passes(c -> {
            var it = Scripted.on(c, true);
            it.disk().stall(true);
            it.start("echo 1 >data; sync data; echo 2 >later");
            c.requireWithin(LIMIT, "fsync.begins", () -> it.disk().activity().fsyncs(), is(1L));
            it.losePower();
            c.check("stalled-fsync.keeps-nothing", it.read("data") + it.read("later"), is(""));
            it.disk().slow(300);
            long sinceMs = c.elapsedMs();
            it.run("echo 3 >data; sync data");
            c.check("slow-fsync.waits", c.elapsedMs() - sinceMs, greaterThanOrEqualTo(300L));
        });
    }

    @Test
    void aFailingDiskDoesNotExcuseASegmentationFault() {
        Result result = TestCase.run(temp, c -> {
            var it = Scripted.on(c, true);
            var node = new BreakableNode(c, it.node().judged(), () -> true);
            c.served();
            for (String signal : List.of("ABRT", "SEGV")) {
                it.start("ulimit -c 0; sleep 0.2; kill -" + signal + " $$");
                node.mayCrash();
                c.require("node.ends", it.node().runsFor(LIMIT), is(false));
                node.requireNoMemoryFault();
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.FAIL));
        assertThat(result.reason(), containsString("139"));
    }

    @Test
    void aTracedNodeCanBePaused() {
        passes(c -> {
            var it = Scripted.on(c, true);
            it.run("true");
            it.node().pause();
            c.checkWithin(
                    LIMIT, "pause.is-seen", () -> it.node().state(it.node().pid()), is("T"));
        });
    }
}
