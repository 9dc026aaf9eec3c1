package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.UserFolder;
import simulation.Programs;

@Tag("nightly")
class OwnHostsCheckTest {
    /** A cached refusal would keep faults on connections out of all hunts, even after the program is installed. */
    @Test
    void aMissingProgramIsNotRememberedAgainstOwnHosts(@TempDir Path folder) throws IOException {
        Programs.assumeSupported();
        var user = new UserFolder(folder);
        user.copy("docs/examples", "MyStore.java");
        user.edit("MyStore.java", "\"mystore\"", "\"missing-" + UUID.randomUUID() + "\"");
        for (int run = 0; run < 2; run++)
            assertThat(user.run("206 --simulate --driver MyStore.java", 3), containsString("Cannot run program"));
        assertThat(
                Files.readString(folder.resolve("runs/latest/206_kv_failover/case.log")),
                containsString("with a host for each node"));
    }
}
