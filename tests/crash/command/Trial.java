package crash.command;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import crash.CrashTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** A user's folder with the file {@code f}, and the crash tests that run on it. */
final class Trial {
    static final String OLD_OR_NEW = "grep -qxE 'old|new' f";
    static final String SAFE_SAVE = "echo new >tmp && sync tmp && mv tmp f && sync .";

    final Path root;
    final Path folder;
    boolean mounts = true;
    private int runs;

    Trial(Path temporary) {
        root = Unchecked.get(temporary::toRealPath);
        folder = Unchecked.get(() -> Files.createDirectory(root.resolve("work")));
        write("f", "old\n");
    }

    void write(String name, String text) {
        Unchecked.run(() -> Files.writeString(folder.resolve(name), text));
    }

    long inodeOf(String name) {
        return (long) Unchecked.get(() -> Files.getAttribute(folder.resolve(name), "unix:ino"));
    }

    /** It is not the file system of the copies, which lie in the temporary folder. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "casebook-test-");
        }
    }

    /** A file that the latest run left. */
    Path saved(String name) {
        return root.resolve("run-" + runs).resolve("999_test").resolve(name);
    }

    /** Returns the text of the result, which must have this verdict. */
    String expect(Verdict verdict, Consumer<CrashTest> test) {
        return expectOfCase(verdict, c -> test.accept(CrashTest.of(c, folder).checkTimeout(Duration.ofMinutes(5))));
    }

    String expectOfCase(Verdict verdict, Case.Body body) {
        return expectOfCase(verdict, "10", body);
    }

    String expectOfCase(Verdict verdict, String minutes, Case.Body body) {
        runs++;
        Result result = TestCase.run(root.resolve("run-" + runs), List.of("--seed=1", "--minutes=" + minutes), c -> {
            if (!mounts) c.options().withEnvironment(Map.of(Sandboxes.MOUNT_VARIABLE, "no"));
            body.run(c);
        });
        assertThat(result.toString(), result.verdict(), is(verdict));
        return result.toString();
    }
}
