package suite;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.ChildProcess;
import kit.Repository;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PermittedSkipsTest {
    private static final String PERMITTED = "  - IggyLogTest: Assumption failed: no Iggy: IGGY_BIN is not set\n";

    @ParameterizedTest
    @CsvSource(textBlock = """
        '[013] PASS', 1, 0
        '  - ReportScriptTest: Assumption failed: no chromium on the PATH', 2, 0
        '  - ReportScriptTest: Assumption failed: another reason', 2, 1
        '  - DiskFaultTest > losesPower(): Assumption failed: no FUSE', 2, 1
        '[057] SKIP  no FUSE', 2, 1
        'a skip in another format', 2, 1
        """)
    void onlyListedSkipsPass(String line, String skips, int exitCode, @TempDir Path folder) throws IOException {
        Path output = Files.writeString(folder.resolve("output"), PERMITTED + line + "\n");
        String script = Repository.find().root().resolve(".ci/check-skips").toString();
        var said = ChildProcess.run(ChildProcess.of(script, skips).redirectInput(output.toFile()));
        assertThat(said.text(), said.exitCode(), is(exitCode));
    }
}
