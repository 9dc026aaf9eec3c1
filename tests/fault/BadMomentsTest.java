package fault;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.LossyDisks;
import cluster.Node;
import cluster.Port;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import kit.Case;
import kit.Skipped;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A program replaces its file by a rename. Only a loss of power right after it shows that the new file was not fsynced.
 */
@Tag("long")
class BadMomentsTest {
    @TempDir
    private Path temp;

    private List<String> onlyOnStrictDisks;
    private List<String> notes;
    private boolean hasSecondDisk;

    private Optional<String> search(String writing) {
        return search(writing, List.of("--minutes", "10"));
    }

    private Optional<String> search(String writing, List<String> flags) {
        var found = new AtomicReference<Optional<String>>();
        var result = TestCase.run(temp, flags, c -> {
            var moments = new BadMoments(c);
            found.set(moments.search(trial -> replace(c, trial, writing)));
            onlyOnStrictDisks = moments.unsynced();
            c.check("search.ends", true, is(true));
        });
        assumeTrue(result.verdict() != Verdict.SKIP, String.valueOf(result.reason()));
        assertThat(result.reason(), found.get(), is(notNullValue()));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        notes = result.notes();
        return found.get();
    }

    private void replace(Case c, BadMoments.Trial trial, String writing) throws Exception {
        String name = trial.name();
        LossyDisks.under(c, hasSecondDisk ? List.of(name, name + "b") : List.of(name));
        Path folder = LossyDisks.of(c, name).folder();
        Path file = folder.resolve("state");
        try (var state = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            state.write(ByteBuffer.wrap("old\n".getBytes(StandardCharsets.UTF_8)));
            state.force(true);
        }
        String script = "echo new | dd of=state.1 " + writing + "; mv state.1 state; echo moved; exec sleep 600";
        Path log = c.workspace().file("nodes/" + name + ".log");
        var node = c.closeAtEnd(
                new Node(name, List.of(Port.free()), List.of("sh", "-c", script), Map.of(), log, c.trail()));
        node.worksIn(folder);
        trial.during(
                () -> {
                    node.start();
                    while (node.isAlive() && !said(node).contains("moved")) Thread.sleep(5);
                },
                () -> new BreakableNode(c, node, () -> true).losePower());
        c.check("state.is-whole", Files.exists(file) ? Files.readString(file) : "no file", is(oneOf("old\n", "new\n")));
    }

    private static String said(Node node) throws IOException {
        return Files.exists(node.log()) ? Files.readString(node.log()) : "";
    }

    @Test
    void theMomentAfterARenameIsFound() {
        assertThat("ext4 writes out a file that replaces another", search(""), is(Optional.empty()));
        assertThat(onlyOnStrictDisks, is(List.of("1:after:rename:/state:1 fails 999/state.is-whole")));
    }

    @Test
    void deletingTheOldFileFirstFailsOnExt4Too() {
        assertThat(search("; rm state").orElse("nothing"), endsWith(":/state:1 fails 999/state.is-whole"));
    }

    @Test
    void aLostAppendLeavesNoZerosAsOnFuse() {
        assertThat(
                search("conv=fsync; echo more >> state.1; sync .", List.of("--moment", "ext4:1:after:rename:/state:1")),
                is(Optional.empty()));
    }

    @Test
    void severalNodesRunOnLossyDisks() {
        hasSecondDisk = true;
        assertThat(search("; rm state").orElse("nothing"), endsWith(":/state:1 fails 999/state.is-whole"));
        assertThat(notes, hasItem(containsString("on lossy disks")));
    }

    /** Such as on a machine without FUSE. */
    @Test
    void stepsThatAreSkippedSkipTheSearch() {
        var result = TestCase.run(
                temp,
                c -> new BadMoments(c).search(_ -> {
                    throw new Skipped("no disk");
                }));
        assertThat(result.verdict(), is(Verdict.SKIP));
        assertThat(result.reason(), is("no disk"));
    }

    @Test
    void aFileThatWasFsyncedFirstIsAlwaysWhole() {
        assertThat(search("conv=fsync"), is(Optional.empty()));
        assertThat(onlyOnStrictDisks, is(List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "--moment, 1:after:rename:/other:1, was not reached",
        "--minutes, 0, no fault hit",
        "--minutes, 10, the client broke"
    })
    void anUntestedPointIsNoPass(String flag, String value, String reason) {
        var result = TestCase.run(temp, List.of(flag, value), c -> {
            Optional<String> found = new BadMoments(c).search(trial -> {
                if (List.of("try2", "try3", "try4").contains(trial.name())) throw new IOException("the client broke");
                replace(c, trial, "conv=fsync");
            });
            c.check("moment.none-hurts", found, is(Optional.empty()));
        });
        assumeTrue(result.verdict() != Verdict.SKIP, String.valueOf(result.reason()));
        assertThat(result.reason(), result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString(reason));
    }
}
