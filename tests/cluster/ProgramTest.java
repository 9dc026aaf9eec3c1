package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kit.SetupError;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every flag that names a program is read by one rule. */
class ProgramTest {
    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({"none, ': no such file'", "folder, ' is a folder'", "plain, ' is not executable'"})
    void aFileThatCannotRunIsRefusedWithItsCause(String name, String cause) throws IOException {
        Files.createDirectory(temp.resolve("folder"));
        Files.createFile(temp.resolve("plain"));
        Path file = temp.resolve(name);
        var refusal = assertThrows(SetupError.class, () -> Program.executable("--iggy-binary", file));
        assertThat(refusal.getMessage(), is("--iggy-binary " + file + cause));
    }

    @Test
    void aRelativePathBecomesAWholeOne() {
        Path relative = Path.of("").toAbsolutePath().relativize(Path.of("/bin/sh"));
        assertThat(Program.executable("--binary", relative).normalize(), is(Path.of("/bin/sh")));
    }

    @Test
    void aFolderOnThePathIsNoProgram() {
        assertThat(OperatingSystem.onPath("."), is(Optional.empty()));
    }
}
