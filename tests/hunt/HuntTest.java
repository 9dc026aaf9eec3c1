package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.LossyDisks;
import com.fasterxml.jackson.databind.JsonNode;
import fault.kinds.Journal;
import hunt.finding.SavedFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.FailureKind;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.cli.Minutes;
import kit.text.Json;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import systems.service.Service;
import systems.service.ServiceCluster;

@Tag("long")
class HuntTest {
    @TempDir
    private Path folder;

    private static void hunt(Case c, Runnable afterFaults) {
        Hunt.run(
                c,
                _ -> SimpleTarget.of(MemoryCluster.start(c, 3), round -> {
                    round.applyFaults();
                    afterFaults.run();
                }));
    }

    private static void passing(Case c) {
        hunt(c, () -> c.check("it.holds", 1, is(1)));
    }

    private Result run(String flags, Case.Body body) {
        return TestCase.run(folder, List.of(StringUtils.split(flags)), body);
    }

    private JsonNode summary() throws IOException {
        return Json.MAPPER.readTree(folder.resolve("999_test/hunt.json").toFile());
    }

    @Test
    void aGreenHuntSaysWhatItCoveredAndMissed() throws IOException {
        assertThat(run("--minutes 0", HuntTest::passing).verdict(), is(Verdict.PASS));
        assertThat(summary().at("/faults/kill").asInt(), is(3));
        assertThat(summary().at("/summary/never reached").asText(), is("pause, stop"));
    }

    @Test
    void theFirstFaultWaitsForClientsThatAreSlowToStart() {
        var writes = new AtomicInteger();
        Case.Body hunt = c -> Hunt.run(c, _ -> {
            var cluster = Idle.cluster(c, 1);
            long pid = cluster.node(1).process().pid();
            return SimpleTarget.of(cluster, round -> {
                cluster.clients(1, (_, _) -> {
                    Thread.sleep(500);
                    if (ProcessHandle.of(pid).isPresent()) writes.incrementAndGet();
                });
                round.applyFaults();
                cluster.stopClients();
                c.check("write.precedes-the-kill", writes.get(), greaterThan(0));
            });
        });
        Result result = run("", Idle.replaying(hunt, "kill 1"));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aHuntThatProvesNothingIsNoPass() {
        assertThat(
                run("--minutes 0", c -> hunt(c, () -> c.untested("no write"))).reason(),
                containsString("rounds proved nothing: no write"));
        assertThat(run("--minutes 0", c -> hunt(c, () -> {})).verdict(), is(Verdict.ERROR));
        assertThat(run("--minutes 0 --faults kill,cut", HuntTest::passing).verdict(), is(Verdict.INCONCLUSIVE));
    }

    @Test
    void knownFindingsAreGroupedAndAnUnknownOneEndsTheHunt() throws IOException {
        Files.writeString(folder.resolve("Mine.yaml"), """
            rows:
              - {check: 999/old.bug, clause: K4, seen: it, since: "1", reproduce: it}
              - {check: 999/new.bug, clause: K4, seen: it, since: "1", reproduce: it, got: something else}
            """);
        var rounds = new AtomicInteger();
        Result result = run(
                "--minutes 5 --shrink-minutes 0 --faults kill --driver " + folder.resolve("Mine.java"),
                c -> hunt(c, () -> c.check(rounds.incrementAndGet() < 3 ? "old.bug" : "new.bug", 1, is(2))));
        assertThat(result.reason(), is("999/new.bug"));
        assertThat(summary().path("findings").findValuesAsText("count"), contains("2", "1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--faults destroy|choose from [kill",
                "--choose size=1|no setting 'size'",
                "--keep-running|leave --keep-running out"
            })
    void aWrongOptionIsExplained(String flags, String message) {
        assertThat(run("--minutes 0 " + flags, HuntTest::passing).reason(), containsString(message));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kill|write kill NODE",
                "kill 4|previous-leader",
                "wait long|wait MS",
                "expect action compact|expect action NAME",
                "expect no-leak kill 4|write kill NODE",
                "power-loss-at 1 somewhere|NODE POINT",
                "recover soon|oldest",
                "settings a|NAME=VALUE",
                "power-loss all|lossy disks"
            })
    void aWrongStepIsExplainedBeforeAnyFault(String step, String message) {
        Result result = run("", Idle.replaying(HuntTest::passing, "kill 1", step));
        assertThat(result.reason(), containsString(message));
        assertThat(result.faults(), is(empty()));
    }

    @ParameterizedTest
    @CsvSource({"restart 2, PASS", "promote 2, SKIP"})
    void aScheduleOfPlainFaultsIsReplayedAndThatOfAnotherSearchIsNot(String step, Verdict verdict) throws IOException {
        Path file = Files.writeString(
                folder.resolve("old.json"), Json.line(Map.of("nodes", 3, "steps", List.of("kill 2", step))));
        assertThat(run("--runs 1 --schedule " + file, HuntTest::passing).verdict(), is(verdict));
    }

    @Test
    void minutesMayBeFractionsButNotNegative() {
        assertThat(new Minutes().convert("0.5"), is(Duration.ofSeconds(30)));
        assertThrows(CommandLine.TypeConversionException.class, () -> new Minutes().convert("-1"));
    }

    @Test
    void stepsForAnotherTargetAreRefused() {
        assertThat(
                run("", Replay.on("etcd").steps("kill 1").of(HuntTest::passing)).reason(),
                containsString("are for etcd"));
    }

    @Test
    void theSignalsOfAnEarlierStartCount() {
        String failed = Json.line(Map.of("antithesis_assert", Map.of("display_type", "Unreachable", "hit", true)));
        String script = "echo \"$0\" > $ANTITHESIS_SDK_LOCAL_OUTPUT; echo \"$1\"; echo up; exec sleep 900";
        Result result = run(
                "",
                Idle.replaying(
                        c -> Service.of(c)
                                .command(_ -> List.of("sh", "-c", script, failed, "WARNING: DATA RACE"))
                                .restartCommand(_ -> List.of("sh", "-c", script, "{}", ""))
                                .ready(node -> node.process().logTail().endsWith("up"))
                                .hunt((_, round) -> {
                                    round.applyFaults();
                                    c.check("it.holds", 1, is(1));
                                }),
                        "kill 1",
                        "recover",
                        "wait 200"));
        assertThat(
                result.reason(),
                allOf(containsString("server.reports-no-bug"), containsString("server.assertions-hold")));
    }

    @Test
    void thePagesOfAFailedFsyncSurviveOneRestartAndAreThenLost() {
        assumeTrue(LossyDisks.unavailableOnMachine().isEmpty(), "needs lossy disks");
        // it appends and syncs until that fails, and prints the number of zero bytes at each start
        String script =
                "touch f; echo zeros $(tr -cd '\\000' <f | wc -c); while printf %4096s x >>f && sync f; do sleep 0.05;"
                        + " done; exec sleep 900";
        Case.Body hunt = FakeHunt.of(
                c -> Service.of(c)
                        .onLossyDisks()
                        .command(_ -> List.of("sh", "-c", script))
                        .ready(node -> node.process().logTail().contains("zeros"))
                        .start(),
                Map.of(),
                (c, cluster, _) -> c.checkWithin(
                        Duration.ofSeconds(10),
                        "pages.are-lost-later",
                        cluster.node(1).process()::logTail,
                        stringContainsInOrder("zeros 0", "zeros 0", "zeros 4096")));
        Result result = run("", Idle.replaying(hunt, "fail-fsync 1", "wait 1000"));
        assertThat(result.notes().toString(), result.verdict(), is(Verdict.PASS));
    }

    /** The seed then always damages the same byte. Under load it could hit one that no acknowledged value needs. */
    private static void checkFixedValues(Case c, ServiceCluster cluster, Round round) {
        String value = "acknowledged".repeat(10);
        cluster.nodes()
                .forEach(node ->
                        c.require("journal.accepts", node.put("/", value).status(), is(200)));
        FakeHunt.applyFaultsUnderWrites(round);
        cluster.nodes()
                .forEach(node -> c.check(
                        "journal.loses-nothing", node.get("/values").text(), FailureKind.safety(is(value + "\n"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"flip-bit all 1", "truncate-file all 1", "wipe-disk all"})
    void damageHitsAMinorityAndIsSeenInTheData(String step) {
        Result result = run(
                "",
                Idle.replaying(
                        c -> Journal.service(c, "fsync")
                                .nodes(3)
                                .hunt((cluster, round) -> checkFixedValues(c, cluster, round)),
                        step));
        assumeTrue(result.verdict() != Verdict.SKIP, result.reason());
        assertThat(result.reason(), containsString("journal.loses-nothing"));
        assertThat(
                result.faults().stream()
                        .filter(fault -> fault.name().equals("disk damage"))
                        .count(),
                is(1L));
    }

    @Test
    void aBugThatFirstFollowsAnotherGetsItsCaseWhenItComesAlone() {
        var rounds = new AtomicInteger();
        var hunt = new FakeHunt(folder);
        hunt.run("--minutes 0.1 --shrink-minutes 0 --keep-going --faults kill", FakeHunt.checking((c, _, _) -> {
            c.check("first.holds", rounds.getAndIncrement(), greaterThan(0));
            c.check("second.holds", false, is(true));
        }));
        List<SavedFinding> saved = SavedFinding.allIn(hunt.file(""));
        assertThat(
                saved.stream().map(SavedFinding::title).toList(), is(List.of("999/first.holds", "999/second.holds")));
        assertThat(SavedFinding.filesOf(saved.getLast().sighting().cluster(), hunt.file("")), is(not(empty())));
    }

    @Test
    void aPassOfAMeasuredFindingStatesItsConfidence() {
        Result result = run(
                "",
                c -> Replay.on(c.options().target(c.header()))
                        .reproduced(10, 10)
                        .steps("kill 1")
                        .of(HuntTest::passing)
                        .run(c));
        assertThat(
                result.notes(),
                hasItem(startsWith("the finding is gone, with 99.7% confidence: 0 of 3 attempts failed")));
    }

    @ParameterizedTest
    @CsvSource({"1, XFAIL", "99, INCONCLUSIVE"})
    void aSavedFindingSharesTheLedgerOfItsHuntButNeedsACleanAttempt(int knownFailures, Verdict verdict)
            throws IOException {
        var rounds = new AtomicInteger();
        Files.writeString(
                folder.resolve("Mine.yaml"),
                "rows: [{check: 248/old.bug, clause: K4, seen: it, since: '1', reproduce: it}]");
        Result result = run(
                "--driver " + folder.resolve("Mine.java"),
                c -> Replay.on(c.options().target(c.header()))
                        .foundBy("248")
                        .goneAfter(1)
                        .steps("kill 1")
                        .of(_ ->
                                hunt(c, () -> c.check("old.bug", rounds.incrementAndGet(), greaterThan(knownFailures))))
                        .run(c));
        assertThat(result.reason(), result.verdict(), is(verdict));
    }
}
