package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.LossyDisks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Inconclusive;
import kit.Result;
import kit.UsageError;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hunt or a replay passes only if it has tested what it was asked to. */
@Tag("long")
class HuntPassTest {
    /** Its action always fails on node 2. */
    private static final Case.Body WITH_ACTIONS = FakeHunt.of(
            c -> MemoryCluster.start(c, 3),
            Map.of(
                    "compact",
                    (node, _) -> {
                        if (node == 2) throw new IOException("refused");
                    },
                    "vacuum",
                    (_, _) -> {
                        throw new IOException("refused");
                    }),
            (_, _, _) -> {});

    private final FakeHunt hunt;

    HuntPassTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
    }

    @Test
    void aNamedFaultThatNeverHitsIsNoPass() {
        Result result = hunt.run("--minutes 0 --faults kill,vacuum", WITH_ACTIONS);
        assertThat(result.verdict() + ": " + result.reason(), is("INCONCLUSIVE: vacuum never hit the server"));
    }

    @Test
    void aNamedFaultGetsItsRoundWhenTheTimeIsOver() {
        Result result = hunt.run("--minutes 0 --faults kill,pause", WITH_ACTIONS);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.conditions().appliedFaults(), hasItem("pause"));
    }

    @ParameterizedTest
    @CsvSource({
        "vacuum 1, INCONCLUSIVE",
        "compact 2, INCONCLUSIVE",
        "pause 1, INCONCLUSIVE",
        "optional compact 2, PASS",
        "sim.starve 1 3 500, SKIP",
        "optional sim.starve 1 3 500, PASS",
        "kill 1, PASS"
    })
    void eachReplayedFaultMustHit(String step, Verdict verdict) {
        Result result = hunt.run("", Idle.replaying(WITH_ACTIONS, "kill 1", "compact 3", step));
        assertThat(result.reason(), result.verdict(), is(verdict));
    }

    @ParameterizedTest
    @CsvSource({"optional compact 2, INCONCLUSIVE", "optional compact 1, PASS", "optional wait 1, PASS"})
    void oneOfOnlyOptionalFaultsMustHit(String step, Verdict verdict) {
        Result result = hunt.run("", Idle.replaying(WITH_ACTIONS, step));
        assertThat(result.reason(), result.verdict(), is(verdict));
    }

    @Test
    void oneUndecidedRoundAmongManyIsNoPass() {
        Case.Body body = FakeHunt.checking((c, _, round) -> {
            if (round.name().equals("r3")) c.untested("nothing was read");
        });
        Result result = hunt.run("", Idle.replaying(body, "kill 1", "round", "round"));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("nothing was read"));
    }

    @Test
    void aRoundWithoutEvidenceIsRepeatedAndItsFilesStay() throws IOException {
        var rounds = new AtomicInteger();
        Result result = hunt.run("--minutes 0", FakeHunt.checking((c, _, _) -> {
            if (rounds.incrementAndGet() == 1) c.untested("nothing was read");
        }));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.notes(), hasItem("undecided: c1 (decided when repeated)"));
        assertThat(Files.readString(hunt.file("c1-r1-requests.txt")), containsString("the last request"));
        for (String kept : List.of("nodes", "data"))
            assertThat(List.of(hunt.file(kept).toFile().list()), hasItem(startsWith("c1-")));
    }

    @Test
    void aRepetitionWhoseFaultMissesSettlesNothing() {
        var rounds = new AtomicInteger();
        AdminAction missesWhenRepeated = (_, _) -> {
            if (rounds.get() == 1 || rounds.get() == 2) throw new IOException("refused");
        };
        Case.Body body =
                FakeHunt.of(c -> MemoryCluster.start(c, 1), Map.of("compact", missesWhenRepeated), (c, _, _) -> {
                    if (rounds.incrementAndGet() == 1) c.untested("nothing was read");
                });
        Result result = hunt.run("--runs 1", Idle.replaying(body, "compact 1"));
        assertThat(result.reason(), containsString("nothing was read"));
    }

    @Test
    void aKnownBugDoesNotHideAnUndecidedRound() throws IOException {
        Files.writeString(
                hunt.folder().resolve("Mine.yaml"),
                "rows: [{check: 999/old.bug, clause: K4, seen: it, since: '1', reproduce: it}]");
        var rounds = new AtomicInteger();
        Case.Body body = FakeHunt.checking((c, _, _) -> {
            if (c.check("old.bug", rounds.incrementAndGet() > 1, is(true))) c.untested("nothing was read");
        });
        Result result =
                hunt.run("--runs 2 --driver " + hunt.folder().resolve("Mine.java"), Idle.replaying(body, "kill 1"));
        assertThat(result.reason(), result.verdict(), is(Verdict.INCONCLUSIVE));
    }

    @Test
    void aClusterThatDoesNotStartIsNotDropped() {
        var starts = new AtomicInteger();
        Case.Body body = FakeHunt.of(
                c -> {
                    if (starts.incrementAndGet() > 1) throw new Inconclusive("no witness at the start");
                    return MemoryCluster.start(c, 1);
                },
                Map.of(),
                (_, _, _) -> {});
        assertThat(
                hunt.run("--runs 2", Idle.replaying(body, "kill 1")).reason(),
                containsString("no witness at the start"));
    }

    @Test
    void aPhaseThatHangsIsBrokenOffAndNamed() {
        Case.Body body = FakeHunt.checking((_, _, _) -> Thread.sleep(Duration.ofSeconds(50)));
        Result result = hunt.run("--time-scale 0.01", Idle.replaying(body, "round"));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), allOf(containsString("the end of the round"), containsString("HuntPassTest.java")));
    }

    @ParameterizedTest
    @CsvSource({"kill, false", "'kill,slow-disk', true", "standard, true"})
    void disksAreLossyOnlyForDiskFaults(String faults, boolean lossy) {
        assumeTrue(LossyDisks.unavailableOnMachine().isEmpty(), "needs lossy disks");
        Result result = hunt.run(
                "--faults " + faults,
                c -> Hunt.run(c, setup -> {
                    throw new UsageError("lossy: " + setup.lossyDisks());
                }));
        assertThat(result.reason(), is("lossy: " + lossy));
    }
}
