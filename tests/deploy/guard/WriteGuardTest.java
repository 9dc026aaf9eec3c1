package deploy.guard;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.ChildProcess;
import kit.Leftovers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteGuardTest {
    private static final List<String> FILES =
            List.of("app.py", ".data/store.db", "../sibling/notes", "deep/volume/rows", "settings");

    @TempDir
    private Path home;

    private Path project;

    @BeforeEach
    void createProject() throws IOException {
        Path elsewhere = Files.createDirectory(home.resolve("elsewhere"));
        project = home.resolve("work/it's: a, $project");
        for (String folder : List.of(".data", "../sibling", "deep", "runs/case"))
            Files.createDirectories(project.resolve(folder).normalize());
        Files.createSymbolicLink(project.resolve("deep/volume"), Files.createDirectory(elsewhere.resolve("volume")));
        Files.createSymbolicLink(project.resolve("settings"), Files.createFile(elsewhere.resolve("settings")));
        for (String file : FILES) Files.writeString(project.resolve(file), "old");
    }

    private WriteGuard guard(boolean withOverlay) {
        return new WriteGuard(List.of(project), List.of(project.resolve("runs/case")), withOverlay);
    }

    private String run(WriteGuard guard, String script) {
        return ChildProcess.output(
                guard.protect(ChildProcess.of("sh", "-c", script).directory(project.toFile())), Map.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyOurOwnFoldersChange(boolean withOverlay) throws IOException {
        String files = String.join(" ", FILES);
        try (var guard = guard(withOverlay)) {
            assertThat(run(guard, "cat " + files), is("old".repeat(FILES.size())));
            run(guard, "for f in " + files + " added runs/case/log; do echo new >$f; done; rm -r .data; true");
        }
        for (String file : FILES) assertThat(file, Files.readString(project.resolve(file)), is("old"));
        assertThat(Leftovers.below(project), contains(".data/store.db", "app.py", "runs/case/log", "settings"));
    }

    @Test
    void programsShareTheirChangesInAnOverlay() {
        try (var guard = guard(true)) {
            run(guard, "echo er >>.data/store.db");
            assertThat(run(guard, "cat .data/store.db"), is("older"));
        }
    }

    @Test
    void aCaseMustNotReadAFileThatOnlyNodesSeeChanged() throws IOException {
        Path reads = Files.writeString(project.resolve("reads.java"), "Files.size(c.beside(\"paid\" + order))");
        Path passesOn = Files.writeString(project.resolve("passes_on.java"), "run(\"app.py\", \"paid\")");
        try (var guard = guard(true)) {
            run(guard, "mkdir __pycache__ target; touch __pycache__/app.pyc target/app runs/case/log");
            assertThat(guard.unseenWriteIn(reads), is(Optional.empty()));
            run(guard, "echo x >paid7");
            assertThat(guard.unseenWriteIn(reads), is(Optional.of(project.resolve("paid7"))));
            assertThat(guard.unseenWriteIn(passesOn), is(Optional.empty()));
        }
        try (var guard = guard(true)) {
            run(guard, "rm deep/volume/rows");
            assertThat(guard.unseenWriteIn(reads), is(Optional.of(home.resolve("elsewhere/volume/rows"))));
        }
    }

    @Test
    void withoutAnOverlayOnlyABuildToolWritesItsOutput() throws IOException {
        Path target = Files.createDirectory(project.resolve("target"));
        try (var guard = guard(false)) {
            run(guard, "touch target/by-server; true");
            run(guard, "touch target/by-tool # cargo run");
        }
        assertThat(Leftovers.below(target), contains("by-tool"));
    }

    @Test
    void aMissingProgramFailsToStart() {
        try (var guard = guard(true)) {
            assertThrows(IOException.class, guard.protect(ChildProcess.of("./no-such-server"))::start);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void temporaryFilesStillWork(boolean withOverlay) {
        try (var guard = guard(withOverlay)) {
            assertThat(run(guard, "file=$(mktemp) && rm $file && echo done"), is("done"));
        }
    }
}
