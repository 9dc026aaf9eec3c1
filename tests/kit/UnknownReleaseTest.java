package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import driver.EmbeddedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.own.OwnServer;

/** A ledger's row about some releases excuses only a server that is known to be one of them. */
class UnknownReleaseTest {
    @TempDir
    private Path temp;

    private Result failOn(String release) throws IOException {
        Files.writeString(temp.resolve("bank.ledger.yaml"), """
            rows:
              - {check: 999/money.stays, clause: none, seen: lost, since: "0.9", reproduce: run, releases: "<1.0"}
            """);
        return TestCase.run(temp, List.of("--driver", temp.resolve("bank.yaml").toString()), c -> {
            if (!release.isEmpty()) c.runsRelease(release);
            c.check("money.stays", 0, is(1));
        });
    }

    @ParameterizedTest
    @CsvSource({"bank 0.9.1, XFAIL", "bank 2.0.0, FAIL", "'', FAIL", "a nightly build, FAIL"})
    void theRowNeedsItsRelease(String release, Verdict verdict) throws IOException {
        assertThat(failOn(release).verdict(), is(verdict));
    }

    @Test
    void theFailureSaysThatTheReleaseIsUnknown() throws IOException {
        assertThat(failOn("").checks().getFirst().failures().getFirst().expected(), containsString("version-command"));
    }

    @Test
    void aBundledDriverHasTheReleaseOfItsLibraryWithoutATarget() {
        Path file = DriverCopy.bundled("Sqlite");
        Result result = TestCase.run(temp, c -> {
            OwnServer.of(c, file, EmbeddedServer.class);
            c.check("release.is-known", c.release(), is(DriverCopy.defaultRelease(file)));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
