package compile;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kit.Repository;
import kit.SetupError;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoProgramTest {
    @TempDir
    Path root;

    private Optional<Path> build() {
        return GoProgram.named("drivers/store/go.mod", new Repository(root));
    }

    @Test
    void anOrdinaryProgramIsNotBuilt() {
        assertEquals(Optional.empty(), GoProgram.named("etcd", new Repository(root)));
    }

    /** The package is not {@code main}, so that Go need not compile its runtime. */
    @Test
    void aBuildIsKeptUntilASourceChanges() throws IOException {
        assumeTrue(OperatingSystem.onPath("go").isPresent(), "Go is not installed");
        Path module = Files.createDirectories(root.resolve("drivers/store"));
        Files.writeString(module.resolve("go.mod"), "module store\n");
        Files.writeString(module.resolve("store.go"), "package store\n");
        Files.writeString(build().orElseThrow(), "kept");
        Path first = build().orElseThrow();
        assertEquals("kept", Files.readString(first));

        Path shared = Files.createDirectories(root.resolve("drivers/nodes"));
        Files.writeString(shared.resolve("shared.go"), "package shared\n");
        assertNotEquals(first, build().orElseThrow());

        Files.writeString(module.resolve("store.go"), "package store\nvar size = misspelt\n");
        assertThat(assertThrows(SetupError.class, this::build).getMessage(), containsString("undefined: misspelt"));
    }
}
