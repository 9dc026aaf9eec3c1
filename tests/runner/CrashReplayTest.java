package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code replay} on the findings of {@code crash}. */
@Tag("long")
class CrashReplayTest {
    private final Path folder;

    CrashReplayTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private void assertEnds(int exitCode, String text, String words) throws IOException {
        var said = ChildProcess.run(new UserFolder(folder).command(words));
        assertThat(said.text(), said.exitCode(), is(exitCode));
        assertThat(said.text(), containsString(text));
    }

    @Test
    void theRunRecordsAfreshAndItsStateStaysAsItWas() throws IOException {
        Path work = Files.createDirectory(folder.resolve("work"));
        Files.writeString(work.resolve("f"), "old\n");
        Files.writeString(work.resolve("check"), "#!/bin/sh\ntest -s f\n")
                .toFile()
                .setExecutable(true);
        Path save = Files.writeString(work.resolve("save"), "echo new >f\n");
        assertEnds(1, "check this state again", "crash --folder work --faults kill --check ./check -- sh save");
        Path finding = folder.resolve("runs/latest/crash").toRealPath();
        assertEnds(1, "check.holds", "replay " + finding);

        Files.writeString(save, "echo new >g && mv g f\n");
        assertEnds(0, "PASS", "replay " + finding);
        assertEnds(1, "check.holds", "replay " + finding.resolve("data/crash-1"));
    }
}
