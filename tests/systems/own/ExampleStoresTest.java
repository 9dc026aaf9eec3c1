package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import runner.UserFolder;

/** The stores on consensus libraries build, form a cluster and fail over. */
@Tag("nightly")
class ExampleStoresTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"hashicorp-raft", "dragonboat"})
    void aStoreInGoFailsOver(String target) throws IOException {
        assumeTrue(OperatingSystem.onPath("go").isPresent(), "Go is not installed");
        assertFailsOver(target);
    }

    @ParameterizedTest
    @ValueSource(strings = {"microraft", "sofa-jraft"})
    void aStoreInJavaFailsOver(String target) throws IOException {
        assertFailsOver(target);
    }

    /** The failover case meets a bug of this library: see docs/discoveries/jgroups-raft-no-catch-up. */
    @Test
    void theStoreOnJGroupsRaftServes() throws IOException {
        assertThat(new UserFolder(folder).run("201 --target jgroups-raft", 0), containsString("1 PASS"));
    }

    private void assertFailsOver(String target) throws IOException {
        assertThat(new UserFolder(folder).run("206 --target " + target, 0), containsString("1 PASS"));
    }
}
