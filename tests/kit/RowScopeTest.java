package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowScopeTest {
    @TempDir
    private Path folder;

    private Path ledger(String more) throws IOException {
        return Files.writeString(
                folder.resolve("a.yaml"),
                "rows:\n  - {check: 001/a.b, clause: K1, seen: s, since: '1.0', reproduce: r" + more + "}\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<3.4.31, >=3.5 <3.5.13|etcd Version: 3.4.23|1",
                "<3.4.31, >=3.5 <3.5.13|3.4.31|0",
                "<3.4.31, >=3.5 <3.5.13|v3.5.9|1",
                "4.3|4.3.1|1",
                "4.3|4.30.1|0",
                "<= 4.3|4.3.9|1",
                ">4.3|4.3.9|0",
                "<1|a nightly build|0"
            })
    void aRowCountsOnlyForItsReleases(String releases, String version, int rows) throws IOException {
        Path file = ledger(", releases: '" + releases + "'");
        assertThat(Ledger.read(file, "a").forRelease(version).rows().size(), is(rows));
    }

    @Test
    void anOldRowIsAboutEveryRelease() throws IOException {
        RowScope scope = Ledger.read(ledger(""), "a").rows().getFirst().scope();
        assertThat(scope.releases().include("9.9"), is(true));
        assertThat(scope.kind(), is(RowScope.Kind.UNCLASSIFIED));
    }

    @ParameterizedTest
    @CsvSource({
        "kind: feature,neither bug nor choice",
        "kind: choice,needs a link",
        "releases: 3.x,not a list of releases"
    })
    void aWrongFieldIsNamed(String field, String message) throws IOException {
        Path file = ledger(", " + field);
        assertThat(assertThrows(SetupError.class, () -> Ledger.read(file, "a")).getMessage(), containsString(message));
    }

    @ParameterizedTest
    @CsvSource({"001/*, sometimes: true", "001/*, calls: c", "'\"*/*\"', 'calls: c, sometimes: true'"})
    void aRowForEachCheckMustNameACauseOfOneCase(String check, String fields) throws IOException {
        Path file = ledger(", " + fields);
        Files.writeString(file, Files.readString(file).replace("001/a.b", check));
        String message =
                assertThrows(SetupError.class, () -> Ledger.read(file, "a")).getMessage();
        assertThat(message, containsString("applies to every check"));
    }

    @ParameterizedTest
    @CsvSource({"4.3.1,9", "4.2.0,0"})
    void theVersionOfTheTargetSelectsTheRows(String version, int rows) {
        Result result = TestCase.runOn(
                "kafka",
                folder,
                List.of("--target", "kafka@" + version),
                c -> c.check("rows.count", c.ledger().rows().size(), is(rows)));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
