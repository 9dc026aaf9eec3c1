package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.os.ClassPath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is left behind goes, however much it is. */
class LeftoversTest {
    private static final int FILES = 20_000;

    @TempDir
    Path temp;

    /** A JVM with less memory than the names of all files need. */
    static final class Deleter {
        private Deleter() {}

        public static void main(String[] args) {
            System.exit(Leftovers.deleteTree(Path.of(args[0])) ? 0 : 1);
        }
    }

    @Test
    void aFolderOfManyFilesGoesByLittleMemory() throws Exception {
        Path folder = Files.createDirectories(temp.resolve("held/below"));
        for (int i = 0; i < FILES; i++) Files.createFile(folder.resolve("x".repeat(200) + i));
        int exit = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx10m",
                        "-cp",
                        // without the libraries, whose jar directories alone would fill this heap
                        ClassPath.of(List.of(ClassPath.paths(ClassPath.OWN).getFirst(), TestedSystems.kit())),
                        Deleter.class.getName(),
                        temp.resolve("held").toString())
                .inheritIO()
                .start()
                .waitFor();
        assertThat(exit, is(0));
        assertThat(Files.exists(temp.resolve("held")), is(false));
    }
}
