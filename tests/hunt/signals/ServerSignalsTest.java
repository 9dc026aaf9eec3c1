package hunt.signals;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.hasToString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kit.cleanup.CommandEnd;
import kit.text.Json;
import kit.text.Secrets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerSignalsTest {
    private final ServerSignals signals = new ServerSignals();

    @TempDir
    private Path folder;

    private Path append(String text) throws IOException {
        return Files.writeString(folder.resolve("log"), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "panic: runtime error: index out of range",
                "WARNING: DATA RACE",
                "2026/01/02 03:04:05 http: panic serving 127.0.0.1:1: no",
                "thread 'tokio-runtime-worker' (12) panicked at src/main.rs:1:1:",
                "\u001b[1m==12==ERROR: AddressSanitizer: heap-use-after-free",
                "WARNING: ThreadSanitizer: data race (pid=1)",
                "2026-01-02 03:04:05.678 UTC [7] LOG:  server process (PID 9) was terminated by signal 11:"
                        + " Segmentation fault",
                "LOG:  background worker \"x\" (PID 9) was terminated by signal 6: Aborted",
                "2026-01-02 03:04:05.678 UTC [7] PANIC:  could not locate a valid checkpoint record",
                "260102  3:04:05 [ERROR] /usr/sbin/mariadbd got signal 11 ;",
                "2026-01-02T03:04:05Z UTC - mysqld got signal 6 ;",
                "9:C 02 Jan 2026 03:04:05.678 # Redis 7.0.15 crashed by signal: 11, si_code: 1",
                "2026/01/02 03:04:05 [alert] 7#7: worker process 9 exited on signal 11",
                "# A fatal error has been detected by the Java Runtime Environment:",
                "a.c:3:5: runtime error: signed integer overflow",
                "Exception in thread \"raft\" java.lang.AssertionError: term"
            })
    void aReportIsFoundOnceEvenIfItComesInPieces(String line) throws IOException {
        assertThat(
                signals.newReports(
                        "n1", append("x".repeat(3 << 20) + "\nINFO no panic: all is well\n" + line.substring(0, 4))),
                is(empty()));
        assertThat(
                signals.newReports("n1", append(line.substring(4) + "\r\nits stack\r\n")),
                contains(hasToString(endsWith("its stack"))));
        assertThat(signals.newReports("n1", append("more\n")), is(empty()));
    }

    private List<String> causesAfter(String text) throws IOException {
        return signals.newReports("n1", append(text)).stream()
                .map(it -> it.symptom().cause())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.c:3:5: runtime error: signed integer overflow",
                "==12==ERROR: AddressSanitizer: heap-use-after-free",
                "WARNING: DATA RACE",
                "thread 'main' panicked at src/main.rs:1:1:",
                "store: a.c:3: main: Assertion `ok' failed.",
                "Exception in thread \"raft\" java.lang.AssertionError: term",
                "panic: nil map\n\ngoroutine 1 [running]:",
                "fatal error: concurrent map writes\n\ngoroutine 7 [running]:"
            })
    void textBeforeAReportOnItsLineChangesNothing(String report) throws IOException {
        List<String> alone = causesAfter(report + "\n");
        assertThat(alone, hasSize(1));
        for (String before : List.of("loaded page 17 of the da", "half a ", "x".repeat(5000), "10%\r", "\0\0"))
            assertThat(before, causesAfter(before + report + "\n"), is(alone));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026/01/02 03:04:05 ", "2026-01-02T03:04:05Z [stderr] ", "db-1  | ", "store[12]: "})
    void aLoggerMayPrefixAPanic(String prefix) throws IOException {
        assertThat(causesAfter(prefix + "panic: nil map\n"), contains("panic: nil map"));
    }

    @Test
    void frequentReportsHideNoOther() throws IOException {
        assertThat(causesAfter("panic: old\n".repeat(100) + "panic: new\n"), contains("panic: old", "panic: new"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.c:%d:5: runtime error: overflow\n", "panic: invariant %d is broken\n"})
    void reportsThatALedgerCanTellApartAreBothKept(String report) throws IOException {
        assertThat(causesAfter(report.formatted(17) + report.formatted(23)), hasSize(2));
    }

    @Test
    void aFloodOfSimilarReportsIsBoundedAndHidesNoOther() throws IOException {
        String flood = IntStream.range(0, 11_000)
                .mapToObj("panic: page %d\n"::formatted)
                .collect(Collectors.joining());
        List<String> causes = causesAfter(flood + "panic: new\n");
        assertThat(causes, hasSize(lessThan(2000)));
        assertThat(causes.getLast(), is("panic: new"));
    }

    @Test
    void aTruncatedLogIsReadFromItsStart() throws IOException {
        assertThat(causesAfter("the first start\n"), is(empty()));
        Files.writeString(folder.resolve("log"), "");
        assertThat(causesAfter("panic: in the second start\n"), hasSize(1));
    }

    @Test
    void theLastReportNeedsNoLineEnd() throws IOException {
        signals.takeUnfinishedLines();
        assertThat(causesAfter("panic: nil map"), contains("panic: nil map"));
    }

    @Test
    void theNoticeOfTheGoSdkIsNoFailure() throws IOException {
        String message = "Go application under test compiled with CGO enabled";
        var assertion = Map.of("display_type", "Always", "hit", true, "condition", false, "message", message);
        Path file = append(Json.line(Map.of("antithesis_assert", assertion)) + "\n");
        assertThat(signals.newFailedAssertions("n1", file, (_, _) -> {}), hasSize(0));
    }

    @Test
    void assertionsMayShareALineWithOthersAndWithATornOne() throws IOException {
        String one = """
            {"antithesis_assert": {"display_type": "Unreachable", "hit": true, "details": NaN}}\
            """;
        Path file = append(one.substring(0, 30) + one + one + "\n");
        assertThat(signals.newFailedAssertions("n1", file, (_, _) -> {}), hasSize(2));
    }

    @ParameterizedTest
    @CsvSource({
        "Always, true, false, 1, true",
        "Always, true, true, 0, true",
        "Always, false, false, 0, false",
        "AlwaysOrUnreachable, true, false, 1, true",
        "Unreachable, true, false, 1, true",
        "Sometimes, true, false, 0, false",
        "Sometimes, true, true, 0, true"
    })
    void assertions(String type, boolean hit, boolean condition, int failures, boolean satisfied) throws IOException {
        var assertion =
                Map.of("display_type", type, "hit", hit, "condition", condition, "must_hit", true, "message", "m");
        Path file = append("{broken\n" + Json.line(Map.of("antithesis_assert", assertion)) + "\n");
        Map<String, Boolean> reached = new HashMap<>();
        assertThat(signals.newFailedAssertions("n1", file, reached::put), hasSize(failures));
        assertThat(reached, is(Map.of("m", satisfied)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LOG:  server process (PID 9) was terminated by signal 9: Killed",
                "LOG:  startup process (PID 9) was terminated by signal 15: Terminated",
                "LOG:  archive command was terminated by signal 3: Quit",
                "INFO ON_PANIC: restart",
                "BOOTSTRAP: failed to reach node 2",
                "non-fatal error: retrying",
                "12:00:01 script: runtime error: bad argument"
            })
    void theSignalsOfFaultsAreNoReports(String line) throws IOException {
        assertThat(signals.newReports("n1", append(line + "\n")), is(empty()));
    }

    @Test
    void aPanicIsFoundAlsoIfThatWordIsASecret() throws IOException {
        Secrets.keep("panic");
        try {
            assertThat(signals.newReports("n1", append("panic: index out of range\n")), hasSize(1));
        } finally {
            CommandEnd.forget();
        }
    }
}
