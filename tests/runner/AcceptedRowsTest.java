package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new server shows many red checks at once; once they are accepted, only what is new is red. */
@Tag("long")
class AcceptedRowsTest {
    private static final String CHECKS =
            "c.check(\"it.holds\", 1, is(1)); c.check(\"it.fails\", \"%s after \" + (3 + c.seed() %% 90) + \" ms\","
                    + " is(\"right\"));";
    private SyntheticRepository repository;
    private Path ledger;

    @BeforeEach
    void make() throws Exception {
        repository = new SyntheticRepository().with("001_new", "//CLAUSES 7", CHECKS.formatted("wrong"));
        ledger = repository.root.resolve("expected/reference.yaml");
    }

    @AfterEach
    void delete() {
        repository.close();
    }

    @Test
    void whatIsAcceptedIsKnownAndWhatComesNewIsRed() throws Exception {
        var first = repository.run("--accept");
        assertThat(first.verdicts().get("001_new"), is("FAIL"));
        assertThat(first.lastLine(), startsWith("reference.yaml: 1 rows are new, 0 gained answers"));
        assertThat(
                Files.readString(ledger),
                allOf(
                        containsString("  - check: 001/it.fails\n    clause: \"7\"\n"),
                        containsString("    got: \"was \\\"wrong after {number} ms\\\"\"\n"),
                        containsString("./jbang cases/001_new.java --seed ")));
        assertThat("also by another seed", repository.run().verdicts().get("001_new"), is("XFAIL"));
        repository.with("001_new", "//CLAUSES 7", CHECKS.formatted("worse"));
        var worse = repository.run();
        assertThat(worse.verdicts().get("001_new"), is("FAIL"));
        assertThat(
                worse.output(),
                containsString("or what the ledger reference.yaml knows: 'was \"wrong after {number} ms\"'"));
        repository.run("--accept");
        assertThat(repository.run().verdicts().get("001_new"), is("XFAIL"));
    }

    /** What it gets names a node, a key and the order of calls, all by chance, and every second time it holds. */
    @Test
    void aLedgerIsSettledAtOnce() throws Exception {
        String count = "var file = c.repository().root().resolve(\"count\"); int n = java.nio.file.Files.exists(file) ?"
                + " Integer.parseInt(java.nio.file.Files.readString(file)) : 0;"
                + " java.nio.file.Files.writeString(file, \"\" + (n + 1)); String at = \"set \\\"k001/\" +"
                + " c.seed() % 7 + \"b\\\" on node \" + (1 + c.seed() % 3);";
        repository.with(
                "001_new",
                "//CLAUSES 7",
                count
                        + "c.check(\"key.is-right\", at + \" lost\", is(\"right\")); c.check(\"calls.none-succeeds\","
                        + " java.util.Collections.nCopies(1 + n, at), is(empty())); c.check(\"race.is-won\", n % 2 =="
                        + " 0 ? \"lost\" : \"won\", is(\"won\"));");
        repository.run("--accept");
        for (int run = 0; run < 3; run++)
            assertThat(Files.readString(ledger), repository.run().verdicts().get("001_new"), is("XFAIL"));
        assertThat(Files.readString(ledger), containsString("sometimes: true"));
    }

    /** A result keeps five failures of a check, and no pattern knows what a server makes of drawn values. */
    @Test
    void answersThatCannotBeListedAreSettledToo() throws Exception {
        repository.with("001_new", "//CLAUSES 7", """
            for (int i = 0; i < 30; i++) c.check("many.are-right", "cut " + i, is("right"));
            for (int i = 0; i < 30; i++) c.check("alike.are-right", "lost", is("right"));
            c.check("drawn.is-right", "z" + Long.toString(System.nanoTime(), 36), is("right"));\
            """);
        repository.run("--accept");
        String accepted = Files.readString(ledger);
        assertThat(accepted, repository.run("--accept").verdicts().get("001_new"), is("XFAIL"));
        assertThat(Files.readString(ledger), allOf(is(accepted), containsString("got: \"was \\\"lost")));
    }

    @Test
    void aBrokenHistoryIsKnownByItsName() throws Exception {
        repository.with("001_new", "//CLAUSES 7", """
            record Broken(String picture, long client) implements kit.Pictured {
                public String toString() { return "stale read of k001/a b:\\n  A  get = \\"x\\" by c" + client; }
            }
            c.check("history.holds", new Broken("<svg/>", System.nanoTime()), nullValue());\
            """);
        repository.run("--accept");
        assertThat(Files.readString(ledger), containsString("got: \"was <stale read of {text}\"\n"));
    }

    @Test
    void aRaceThatIsLostEveryTimeIsTold() throws Exception {
        Files.writeString(
                ledger,
                "rows:\n  - {check: 001/it.fails, clause: '7', seen: a, since: '1', reproduce: b, sometimes: true}\n");
        for (int run = 1; run < 5; run++)
            assertThat(repository.run().output(), not(containsString("is marked 'sometimes'")));
        assertThat(
                repository.run().output(),
                containsString(
                        "reference.yaml: 001/it.fails is marked 'sometimes', but failed in each of the last 5 runs"));
    }

    @Test
    void aRowWithAShareIsToldOnlyAboveIt() throws Exception {
        repository.with("001_new", "//CLAUSES 7", """
            for (int i = 0; i < 4; i++) c.check("within.holds", i, not(0));
            for (int i = 0; i < 4; i++) c.check("above.holds", i, is(0));\
            """);
        String row = "- {check: 001/%s, clause: '7', seen: a, since: '1', reproduce: b, sometimes: true, about: 0.5}\n";
        Files.writeString(ledger, "rows:\n" + row.formatted("within.holds") + row.formatted("above.holds"));
        for (int run = 1; run < 5; run++) repository.run();
        assertThat(
                repository.run().output(),
                allOf(containsString("above.holds is marked"), not(containsString("within.holds is marked"))));
    }

    @Test
    void aRowOfOldGetsItsAnswerAndKeepsTheRest() throws Exception {
        String old = "# ours\n"
                + "rows:\n"
                + "  - check: 001/it.fails\n"
                + "    clause: '7'\n"
                + "    seen: it is wrong # really\n"
                + "    since: '1.20'\n"
                + "    reproduce: run it\n";
        Files.writeString(ledger, old);
        assertThat(repository.run().verdicts().get("001_new"), is("XFAIL"));
        repository.run("--accept");
        assertThat(Files.readString(ledger), is(old + "    got: \"was \\\"wrong after {number} ms\\\"\"\n"));
    }

    @Test
    void aTiedRowStaysAndNewRowsKeepTheirValues() throws Exception {
        repository.with("001_new", "//CLAUSES 7", """
            c.check("text.is-right", "a" + (char) 0x7f + (char) 0x85 + "b", is("right"));
            c.check("history.holds", new history.linear.Judgement.Violation("k", "stale read",
                java.util.List.of(), java.util.List.of(), "<svg/>", java.util.List.of()), nullValue());
            """);
        String tied = """
            rows:
              - check: 001/history.holds
                anomaly: lost write
                clause: '7'
                seen: a
                since: '1'
                reproduce: b
            """;
        Files.writeString(ledger, tied);
        repository.run("--accept");
        assertThat(repository.run().verdicts().get("001_new"), is("XFAIL"));
        assertThat(
                Files.readString(ledger), allOf(startsWith(tied + "  - "), containsString("anomaly: \"stale read\"")));
    }

    @Test
    void anErrorWhoseTextVariesIsKnownByItsCause() throws Exception {
        String check = """
            String error = "%s 7 in /data/" + System.nanoTime() + "x/log: 0a 1b 2c (errno 5)";
            c.check("it.opens", kit.Symptom.of("open failed").causedBy(error).shownBy(error), nullValue());
            """;
        repository.with("001_new", "//CLAUSES 7", check.formatted("bad block"));
        repository.run("--accept");
        assertThat(
                Files.readString(ledger), containsString("cause: \"bad block {number} in {text}log: {text} (errno 5)"));
        assertThat(repository.run().verdicts().get("001_new"), is("XFAIL"));
        repository.with("001_new", "//CLAUSES 7", check.formatted("lost page"));
        assertThat(repository.run().verdicts().get("001_new"), is("FAIL"));
    }

    @Test
    void anAcceptedCrashStateExcusesNoOtherCauseOfItsAnomaly() throws Exception {
        String check = """
            record Drawn(kit.Symptom symptom, String picture) implements kit.Symptom.Source, kit.Pictured {}
            c.check("it.recovers", new Drawn(kit.Symptom.of("lost write").withCalls("%s"), "<p>"), nullValue());
            """;
        repository.with("001_new", "//CLAUSES 7", check.formatted("torn write of log-#"));
        repository.run("--accept");
        assertThat(repository.run().verdicts().get("001_new"), is("XFAIL"));
        repository.with("001_new", "//CLAUSES 7", check.formatted("torn write of index"));
        assertThat(repository.run().verdicts().get("001_new"), is("FAIL"));
    }

    @ParameterizedTest
    @CsvSource({"unsynced data of log in append, XFAIL", "unsynced data of log, FAIL"})
    void anAcceptedCauseExcusesOtherSymptomsOnlyIfItNamesItsCode(String calls, String verdict) throws Exception {
        String check = """
            c.check("it.recovers", kit.Symptom.of("%s").withCalls("%s").shownBy("it is wrong"), nullValue());
            """;
        repository.with("001_new", "//CLAUSES 7", check.formatted("lost write", calls));
        repository.run("--accept");
        assertThat(repository.run().verdicts().get("001_new"), is("XFAIL"));
        repository.with("001_new", "//CLAUSES 7", check.formatted("invented value", calls));
        assertThat(repository.run().verdicts().get("001_new"), is(verdict));
    }

    @Test
    void anAcceptedExitExcusesNoOtherWithItsCode() throws Exception {
        String check = """
            c.check("it.runs", kit.Symptom.of("code 1").causedBy("%s").shownBy("n1 exited"), nullValue());
            """;
        repository.with("001_new", "//CLAUSES 7", check.formatted("no quorum"));
        repository.run("--accept");
        repository.with("001_new", "//CLAUSES 7", check.formatted("bad checksum"));
        assertThat(repository.run().verdicts().get("001_new"), is("FAIL"));
    }
}
