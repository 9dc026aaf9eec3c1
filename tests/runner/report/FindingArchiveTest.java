package runner.report;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.ChildProcess;
import kit.Leftovers;
import kit.TextFile;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.UserFolder;

/** The archive of a generated driver's finding. */
@Tag("long")
class FindingArchiveTest {
    private static final String SECRET = "not-for-the-public";

    /** It never opens a second time, and quotes its password in the error. */
    private static final String ENGINE = """
        import os, host
        class Engine:
            def __init__(self, folder, settings):
                if os.path.exists(folder + "/used"): raise OSError("locked by " + os.environ["STORE_PASSWORD"])
                open(folder + "/used", "w").close()
                self.data = {}
            def close(self): pass
            def write(self, batch, sync): self.data.update(batch)
            def get(self, key): return self.data.get(key)
        host.serve(Engine)
        """;

    private static final String DRIVER = """
        # Never with notes.txt
        kind: engine
        command: python3 ./my-engine/engine.py --max-tokens 100 ./prod.env
        guarantees: [crash-recovery]
        env:
          STORE_PASSWORD: %s-1
        files: {store.conf: "licence={secret:LICENCE}"}
        """.formatted(SECRET);

    @Test
    void itHasNoSecretAndReplaysFromAnyFolder(@TempDir Path folder, @TempDir Path elsewhere, @TempDir Path empty)
            throws IOException {
        new UserFolder(folder).newDriver("my.yaml", "--embedded", "--lang", "python");
        Files.writeString(folder.resolve("my.yaml"), DRIVER);
        Files.writeString(folder.resolve("my-engine/engine.py"), ENGINE);
        Files.writeString(folder.resolve("prod.env"), SECRET);
        Files.writeString(folder.resolve("notes.txt"), SECRET);
        assertFindsTheBug(folder, "hunt --driver my.yaml --shrink-minutes 0 --faults kill --no-probes");

        try (var zip = FileSystems.newFileSystem(folder.resolve("runs/latest/802_engine_hunt/finding.zip"))) {
            for (Path entry : Leftovers.tree(zip.getPath("/")).skip(1).toList()) {
                Path copy = Files.copy(entry, Path.of(elsewhere.toString(), entry.toString()));
                if (Files.isRegularFile(copy)) assertThat("" + entry, TextFile.of(copy), not(containsString(SECRET)));
            }
        }
        assertThat(TextFile.of(elsewhere.resolve("my.yaml")), is(DRIVER.replace(SECRET + "-1", "MASKED_SECRET")));
        String readme = TextFile.of(elsewhere.resolve("README.md"));
        assertThat(readme, stringContainsInOrder("host.py: imported", "prod.env: LEFT OUT", "store.conf: secrets"));
        assertFindsTheBug(elsewhere, StringUtils.substringBetween(readme, "\ncasebook ", "\n"));

        Path finding = folder.resolve("runs/latest/802_engine_hunt").toRealPath();
        assertFindsTheBug(empty, "replay " + finding);
        Files.delete(folder.resolve("my.yaml"));
        assertFindsTheBug(empty, "replay " + finding.resolve("finding.zip"));
    }

    private static void assertFindsTheBug(Path folder, String words) throws IOException {
        ProcessBuilder command = new UserFolder(folder).command(words);
        command.environment().put("LICENCE", SECRET + "-2");
        var said = ChildProcess.run(command);
        assertThat(said.text(), said.exitCode(), is(1));
        assertThat(said.text(), containsString("locked by ***"));
    }
}
