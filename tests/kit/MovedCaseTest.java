package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import compile.incremental.Builder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.cli.Commands;
import kit.os.ClassPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A case that stock JBang starts from the jar that it built before the case was moved. */
class MovedCaseTest {
    static final class Moved {
        private Moved() {}

        static void main(String[] args) {
            Case.run(args, c -> c.trail().note("it must not run"));
        }
    }

    @Test
    void theErrorNamesTheOldPathAndTheRemedy(@TempDir Path folder) throws IOException {
        Path oldPath = folder.resolve("old/900_moved.java");
        Path location = folder.resolve(Builder.SCRIPT_LOCATION);
        Files.createDirectories(location.getParent());
        Files.writeString(location, oldPath.toString());
        String classPath = folder + File.pathSeparator + ClassPath.OWN;
        var jvm = new ProcessBuilder(ChildProcess.OWN_JAVA, "-cp", classPath, Moved.class.getName());
        var output = ChildProcess.run(jvm.redirectErrorStream(true));
        assertThat(output.text(), stringContainsInOrder("//MAIN Moved", oldPath.toString(), "any edit of the case"));
        assertThat(output.exitCode(), is(Commands.USAGE));
    }
}
