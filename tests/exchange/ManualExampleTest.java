package exchange;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.ChildProcess;
import kit.Unchecked;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import runner.WarmUserFolder;

/** The example of docs/reference/exchanges.md, by the runner in a folder of the user's. */
@Tag("long")
class ManualExampleTest {
    private static final String CASE = "charged_once.java";
    private static final String VERDICT = "order 1 was charged twice when the answer to COMMIT after INSERT charges";

    @AutoClose
    private final WarmUserFolder user = WarmUserFolder.take();

    static void assumePythonClients() {
        assumeTrue(
                Unchecked.orElse(
                        false,
                        () -> ChildProcess.run(new ProcessBuilder("python3", "-c", "import psycopg, redis"))
                                        .exitCode()
                                == 0),
                "pip install -r tests/exchange/requirements.txt");
    }

    @Test
    void thePrintedFaultIsRedUntilTheFix() throws IOException {
        assumePythonClients();
        user.copy("docs/examples", CASE, "charges.py");
        String found = user.run(CASE, 1);
        assertThat(found, containsString(VERDICT));
        String replay = CASE + " --moment " + StringUtils.substringBetween(found, "--moment ", "\n");
        assertThat(user.run(replay, 1), containsString(VERDICT));
        Path server = user.path().resolve("charges.py");
        Files.writeString(
                server,
                Files.readString(server)
                        .replace("order_id int", "order_id int primary key")
                        .replace("values (%s)", "values (%s) on conflict do nothing"));
        assertThat(user.run(replay, 0), containsString("1 PASS"));
    }
}
