package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotedReportsTest {
    @ParameterizedTest
    @CsvSource({
        "panic: one;at a.go, true",
        "panic: two 7;at b.go, true",
        "panic: one;at c.go, false",
        "panic: three, false"
    })
    void anOlderRowExcusesEachReportThatItQuotes(String lines, boolean excused, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("mine.yaml"), """
            rows:
              - {check: 802/server.reports-no-bug, clause: none, seen: it, since: "1", reproduce: it,
                 got: "n1 logged: panic: one\\n    | at a.go\\n    | panic: two {number}"}
            """);
        var failure = new Result.Failure("", List.of(), "no panic", "n1 logged: " + lines.replace(";", "\n    | "));
        var anyTime = new Circumstances(Set.of(), Map.of());
        assertThat(
                Ledger.read(file, "mine").excuses("802/server.reports-no-bug", Symptom.NONE, failure, anyTime),
                is(excused));
    }
}
