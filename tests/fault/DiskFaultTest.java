package fault;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.LossyDisk;
import cluster.LossyDisks;
import cluster.Node;
import cluster.Port;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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

/** Disks that lose power, run full and are slow, as a case has them; each of these faults has a witness. */
@Tag("long")
class DiskFaultTest {
    @TempDir
    private Path temp;

    /** On a machine that has FUSE. */
    private Result run(Case.Body body) {
        Result result = TestCase.run(temp, List.of("--fuse"), body);
        assumeTrue(result.verdict() != Verdict.SKIP, String.valueOf(result.reason()));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat("no mount stays", mounts(), not(containsString(temp.toString())));
        return result;
    }

    private static String mounts() {
        try {
            return Files.readString(Path.of("/proc/self/mounts"));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static void write(Path file, String text, boolean fsynced) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(text.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
            if (fsynced) channel.force(true);
        }
    }

    @Test
    void aPowerLossTakesTheProcessAndWhatItDidNotFsync() {
        var result = run(c -> {
            LossyDisks.under(c, List.of("n1", "n2"));
            Path folder = LossyDisks.of(c, "n1").folder();
            Path beside = LossyDisks.of(c, "n2").folder();
            var node = c.closeAtEnd(new Node(
                    "n1",
                    List.of(Port.free()),
                    List.of("sleep", "60"),
                    Map.of(),
                    c.workspace().file("nodes/n1.log"),
                    c.trail()));
            node.start();
            write(folder.resolve("kept"), "kept", true);
            write(folder.resolve("lost"), "lost", false);
            write(beside.resolve("another-s"), "another's", false);
            new BreakableNode(c, node, () -> true).losePower();
            c.check("power.process-is-gone", node.isAlive(), is(false));
            c.check("power.fsynced-is-there", Files.readString(folder.resolve("kept")), is("kept"));
            c.check("power.the-rest-is-not", Files.exists(folder.resolve("lost")), is(false));
            c.check("power.another-disk-is-as-it-was", Files.readString(beside.resolve("another-s")), is("another's"));
        });
        assertThat(
                result.faults().getFirst().witness(),
                matchesPattern("pid \\d+ is gone; its disk lost \\d+ bytes of [23] files, .*"));
    }

    @Test
    void aFullDiskTakesNothingAndASlowOneTakesItsTime() {
        var result = run(c -> {
            LossyDisks.under(c, List.of("n1"));
            LossyDisk disk = LossyDisks.of(c, "n1");
            try (var full = new FullDisk(disk, 0).in(c);
                    var slow = new SlowDisk(disk, Duration.ofMillis(300)).in(c)) {
                assertThrows(IOException.class, () -> write(disk.folder().resolve("data"), "x", true));
                write(disk.folder().resolve("empty"), "", true);
                c.check("disk.is-full", DiskFile.triedIn(disk.folder(), 1).isPresent(), is(true));
            }
            c.check("disk.has-room-again", DiskFile.triedIn(disk.folder(), 1).isPresent(), is(false));
        });
        assertThat(result.faults().getFirst().witness(), containsString("No space left on device"));
        assertThat(result.faults().getFirst().undone(), is("a file of one byte: written"));
        assertThat(result.faults().getLast().witness(), matchesPattern("an fsync took [3-9]\\d\\d+ ms"));
    }

    @Test
    void aPowerLossDoesNotWaitForAnFsyncInFlight() {
        run(c -> {
            LossyDisks.under(c, List.of("n1"));
            LossyDisk disk = LossyDisks.of(c, "n1");
            Path file = disk.folder().resolve("log");
            disk.slow(5000);
            List<String> command = List.of("dd", "if=/dev/zero", "of=" + file, "count=1", "conv=fsync");
            var node = c.closeAtEnd(new Node(
                    "n1", List.of(Port.free()), command, Map.of(), c.workspace().file("nodes/n1.log"), c.trail()));
            node.start();
            c.requireWithin(
                    Duration.ofSeconds(10),
                    "fsync.begins",
                    () -> disk.activity().fsyncs(),
                    is(1L));
            new BreakableNode(c, node, () -> true).losePower();
            c.check("power.takes-the-file", Files.exists(file), is(false));
        });
    }
}
