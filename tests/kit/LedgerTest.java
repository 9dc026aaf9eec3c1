package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerTest {
    private static final String ROW = "  - {check: 001/a.b, clause: '12', seen: answers 500, since: '1.0', reproduce: curl}\n";
    @TempDir Path folder;

    private Ledger read(String text) throws Exception { return Ledger.read(Files.writeString(folder.resolve("rimio.yaml"), text), "rimio"); }

    @Test void findsRowsAndWhatWasNotReached() throws Exception {
        Ledger ledger = read("rows:\n" + ROW + ROW.replace("a.b", "c.d") + ROW.replace("001/a", "002/a"));
        assertThat(ledger.find("001/a.b").orElseThrow().seen(), is("answers 500"));
        assertThat(ledger.find("001/x.y").isPresent(), is(false));
        assertThat(ledger.unreached("001", List.of("001/a.b")), contains("001/c.d"));
    }

    @Test void aRaceNeedNotBeReached() throws Exception {
        Ledger ledger = read("rows:\n" + ROW.replace("curl}", "curl, sometimes: true}"));
        assertThat(ledger.unreached("001", List.of()), is(empty()));
    }

    @Test void onlyAFailureThatMayAsWellBeAPassIsWaitedForLess() throws Exception {
        Ledger ledger = read("rows:\n" + ROW + ROW.replace("a.b", "c.d").replace("curl}", "curl, sometimes: true}"));
        Map.of("001/a.b", 40, "001/c.d", 10, "001/x.y", 40).forEach((check, seconds) -> assertThat(check, ledger.patience(check, Duration.ofSeconds(40)), is(Duration.ofSeconds(seconds))));
    }

    @Test void aRaceWithAShareIsExcusedWithinIt() throws Exception {
        var row = read("rows:\n" + ROW.replace("curl}", "curl, sometimes: true, about: 0.1}")).find("001/a.b").orElseThrow();
        assertThat("once, or some of many", List.of(row.allows(1, 1), row.allows(8, 3), row.allows(100, 18)), everyItem(is(true)));
        assertThat("every time", List.of(row.allows(4, 4), row.allows(8, 8), row.allows(100, 30)), everyItem(is(false)));
        assertThat(assertThrows(SetupError.class, () -> read("rows:\n" + ROW.replace("curl}", "curl, about: 0.1}"))).getMessage(), endsWith("has a failure rate, so it must be 'sometimes'"));
        assertThat(assertThrows(SetupError.class, () -> read("rows:\n" + ROW.replace("curl}", "curl, sometimes: true, about: often}"))).getMessage(), containsString("expected a fraction such as 0.1"));
    }

    /** Rows as they were written at the first releases excuse any answer, any number of times. */
    @Test void aLedgerOfOldOpensAsBefore() throws Exception {
        var row = read("# ours\ntarget: rimio\nrows:\n" + ROW.replace("curl}", "curl, sometimes: true}")).find("001/a.b").orElseThrow();
        assertThat(row, is(new Ledger.Row("001/a.b", "12", "answers 500", "1.0", "curl", true, List.of(), "", 0, row.scope())));
        assertThat(row.allows(100, 100), is(true));
        assertThat(row.excuses(new Result.Failure("", List.of(), "is 1", "was 2")), is(true));
    }

    @Test void aRowMayBeAboutACheckOfEveryCase() throws Exception {
        String any = ROW.replace("001/a.b", "'*/r9.readable'");
        Ledger ledger = read("rows:\n" + any.replace("curl}", "curl, sometimes: true}") + ROW.replace("a.b", "r9.readable").replace("answers 500", "its own"));
        assertThat(ledger.find("002/r9.readable").orElseThrow().seen(), is("answers 500"));
        assertThat(ledger.find("001/r9.readable").orElseThrow().seen(), is("its own"));
        assertThat(ledger.find("002/r9.read").isPresent(), is(false));
        assertThat(ledger.unreached("002", List.of()), is(empty()));
        assertThat(assertThrows(SetupError.class, () -> read("rows:\n" + any)).getMessage(), is("rimio.yaml: */r9.readable applies to every case, so it must be 'sometimes'"));
    }

    @Test void aSettingThatMendsItTakesTheRowAway() throws Exception {
        Path expected = Files.createDirectories(folder.resolve("expected"));
        Files.writeString(expected.resolve("rimio.yaml"), "rows:\n" + ROW.replace("curl}", "curl, unless: SYNC}"));
        Map<String, Integer> rows = Map.of("OTHER", 1, "SYNC", 0);
        rows.forEach((variable, count) -> assertThat(variable, Ledger.of(new Repository(folder), new Options().withEnvironment(Map.of(variable, "always")), "rimio").rows().size(), is(count)));
    }

    @Test void anEmptyFileOrNoneKnowsNothing() throws Exception {
        assertThat(read("rows: []\n").rows().size(), is(0));
        assertThat(Ledger.of(new Repository(folder), "nobody").rows().size(), is(0));
    }

    @Test void whatStandsThereStaysAsTyped() throws Exception {
        for (String typed : List.of("1.20", "12e4567", "0777", "1_000", "2026-01-02", "12:30", "no", "0x1f"))
            assertThat(read("rows:\n" + ROW.replace("'1.0'", typed)).find("001/a.b").orElseThrow().since(), is(typed));
    }

    @Test void aMistypedKeyOrKindIsToldWithItsLine() {
        Map<String, String> wrong = Map.of("row:\n" + ROW, "line 1: row is an unknown key; choose from target, rows",
            "rows: all\n", "line 1: rows is a text, expected a list",
            "target: rimio\nrows:\n" + ROW.replace("curl}", "curl, sometime: true}"),
            "line 3: sometime is an unknown key; choose from check, clause, seen, since, reproduce, sometimes, got,"
                + " unless, about, releases, kind, link, anomaly, key, node, cause, calls, fault, settings",
            "rows:\n" + ROW.replace("curl}", "curl, sometimes: maybe}"), "line 2: sometimes is 'maybe', expected true or false",
            "rows:\n" + ROW.replace("answers 500", "[a, b]"), "line 2: seen is a list, expected a text",
            "rows:\n" + ROW.replace("curl}", "curl, seen: b}"), "line 2: seen appears twice");
        wrong.forEach((text, told) -> assertThat(assertThrows(SetupError.class, () -> read(text)).getMessage(), is("rimio.yaml is not a valid ledger: " + told)));
    }

    @Test void isStrict() {
        assertThat(assertThrows(SetupError.class, () -> read("rows:\n" + ROW + ROW)).getMessage(), is("rimio.yaml: two rows for 001/a.b"));
        for (String key : List.of("check", "clause", "seen", "since", "reproduce"))
            assertThat(assertThrows(SetupError.class, () -> read("rows:\n" + ROW.replace(key + ":", "x" + key + ":"))).getMessage(), startsWith("rimio.yaml: a row has no " + key));
        assertThat(assertThrows(SetupError.class, () -> read("rows: [\n")).getMessage(), startsWith("rimio.yaml is not a valid ledger"));
    }
}
