package suite;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Repository;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangesTest {
    @TempDir
    private Path root;

    @BeforeEach
    void commitSomeFiles() throws IOException {
        assumeTrue(OperatingSystem.onPath("git").isPresent(), "no git on the PATH");
        shell("git init; touch same committed edited; commit; git branch base");
    }

    private void shell(String script) throws IOException {
        String commit = "commit() { git add .; git -c user.name=a -c user.email=a@example.org commit -m a; }; ";
        var builder = ChildProcess.of("sh", "-ec", commit + script).directory(root.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        var said = ChildProcess.run(builder);
        assertThat(said.text(), said.exitCode(), is(0));
    }

    @Test
    void committedEditedAndNewFilesCount() throws IOException {
        shell("echo a >committed; commit; echo b >edited; mkdir new; touch 'new/a b'");
        assertThat(
                Stream.of("same", "committed", "edited", "edit", "new", "new/a b")
                        .filter(Changes.since(root, "base")::touch)
                        .toList(),
                contains("committed", "edited", "new", "new/a b"));
    }

    @Test
    void withoutTheCommitEveryFileCounts() throws IOException {
        shell("echo a >committed; commit; git clone --depth 1 \"file://$PWD\" shallow");
        assertThat(Changes.since(root.resolve("shallow"), "HEAD~1").touch("same"), is(true));
        assertThat(Changes.since(root, "").touch("same"), is(true));
    }

    @Test
    void aClassIsLeftOutOnlyWhileItsSubjectIsUnchanged() throws IOException {
        ExpensiveTests expensive = ExpensiveTests.read();
        assertThat(expensive.leavesOut("suite.ChangesTest", Changes.since(root, "base")), is(false));
        assertThat(expensive.leavesOut("runner.WrapperTest", Changes.since(root, "base")), is(true));
        shell("touch jbang");
        assertThat(expensive.leavesOut("runner.WrapperTest", Changes.since(root, "base")), is(false));
    }

    @Test
    void everyCoveredPathExists() throws IOException {
        for (String[] paths : ExpensiveTests.read().paths().values())
            for (String path : paths)
                assertThat(path, Files.exists(Repository.find().root().resolve(path)), is(true));
    }
}
