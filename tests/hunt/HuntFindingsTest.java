package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.LossyDisks;
import fault.kinds.Journal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Result;
import kit.Symptom;
import kit.TestCase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import search.FaultSchedule;
import systems.service.Service;
import systems.service.ServiceCluster;

/** Whatever a hunt, a shrink or a replay meets is reported, with its evidence. */
@Tag("long")
class HuntFindingsTest {
    private static final String ONE_ROUND = "--minutes 0 --shrink-minutes 0";

    private final FakeHunt hunt;

    HuntFindingsTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
    }

    /** Each node panics with its message and a long trace, once the file exists. */
    private static ServiceCluster panicking(Case c, Path trigger, String... messages) {
        String script =
                "until [ -e \"$0\" ]; do sleep 0.1; done; echo \"panic: $1\"; seq -f '  at frame %g' 50; exit 2";
        return Service.of(c)
                .nodes(messages.length)
                .onLoopback()
                .command(node -> List.of("sh", "-c", script, trigger.toString(), messages[node.id() - 1]))
                .ready(_ -> true)
                .start();
    }

    @Test
    void exitsWithDifferentMessagesAreDifferentFindings() throws IOException {
        Path trigger = hunt.folder().resolve("panic");
        Files.writeString(hunt.folder().resolve("Mine.yaml"), """
            rows:
              - {check: 999/cluster.no-node-ends-by-itself, clause: K4, seen: it, since: "1", reproduce: it, got: "{text}nil map{text}"}
            """);
        hunt.run(
                ONE_ROUND + " --no-probes --driver " + hunt.folder().resolve("Mine.java"),
                FakeHunt.of(
                        c -> panicking(c, trigger, "index 7 is gone", "index 812 is gone", "nil map"),
                        Map.of(),
                        (_, cluster, _) -> {
                            Files.createFile(trigger);
                            cluster.deployment()
                                    .nodes()
                                    .forEach(node -> node.process().runsFor(Duration.ofMinutes(1)));
                        }));
        assertThat(
                hunt.titles().stream()
                        .filter(title -> title.contains("ends-by-itself"))
                        .toList(),
                contains(endsWith("panic: index # is gone)"), endsWith("panic: nil map), known")));
    }

    @Test
    void aWaitEndsWhenAnyNodeHasExited() {
        Path trigger = hunt.folder().resolve("panic");
        Result result = hunt.run(ONE_ROUND, FakeHunt.of(c -> panicking(c, trigger, "nil map"), Map.of(), (c, _, _) -> {
            Files.createFile(trigger);
            c.checkWithin(Duration.ofSeconds(20), "node.catches-up", () -> false, is(true));
        }));
        assertThat(result.reason(), allOf(containsString("ends-by-itself"), not(containsString("catches-up"))));
    }

    @Test
    void eachFailedCheckOfARoundIsListed() throws IOException {
        hunt.run(ONE_ROUND, FakeHunt.checking((c, _, _) -> {
            c.check("first.bug", 1, is(2));
            c.check("second.bug", 1, is(2));
        }));
        assertThat(hunt.titles(), contains("999/first.bug", "999/second.bug"));
    }

    @Test
    void anotherBugThatAShrinkMeetsIsReported() throws IOException {
        var rounds = new AtomicInteger();
        Result result = hunt.run(
                "--minutes 0 --shrink-minutes 0.01",
                FakeHunt.checking(
                        (c, _, _) -> c.check(rounds.incrementAndGet() == 2 ? "second.bug" : "first.bug", 1, is(2))));
        assertThat(result.reason(), containsString("999/second.bug"));
        assertThat(hunt.titles(), contains("999/first.bug", "999/second.bug"));
        assertThat(List.of(hunt.file("data").toFile().list()), hasItems(startsWith("c1-"), startsWith("c2-")));
    }

    @Test
    void aRetryReplaysTheSettingsAndStepsOfAnUndecidedRound() {
        Result first = hunt.run(
                "",
                Idle.replaying(
                        FakeHunt.of(c -> Idle.cluster(c, 3), Map.of(), (c, cluster, _) -> {
                            cluster.deployment().choices().choose("size", 1, 2);
                            TestCase.starve(c);
                        }),
                        "settings size=2",
                        "pause 2"));
        assertThat(first.conditions().starved(), is(true));
        assertThat(List.of(hunt.file("nodes").toFile().list()), hasItem(containsString(".stacks.txt")));

        Result retry = new FakeHunt(hunt.folder().resolve("retry"))
                .run(
                        ONE_ROUND + " --retry-of " + hunt.file(""),
                        FakeHunt.checking((c, cluster, _) -> c.check(
                                "size.is-safe", cluster.deployment().choices().choose("size", 1, 2), is(1))));
        assertThat(retry.reason(), is("999/size.is-safe"));
        assertThat(retry.conditions().appliedFaults(), contains("pause"));
    }

    @Test
    void aFaultThatMissedIsSavedAsOptional() {
        hunt.run(
                "",
                Idle.replaying(FakeHunt.checking((c, _, _) -> c.check("first.bug", 1, is(2))), "kill 1", "pause 1"));
        assertThat(
                FaultSchedule.read(hunt.file("c1-schedule.json")).toString(),
                containsString("round, kill 1, optional pause 1"));
    }

    @ParameterizedTest
    @CsvSource({"ext4, this can happen on ext4", "strict, ext4 may prevent this"})
    void aFindingAfterAPowerLossSaysWhetherExt4AllowsIt(String mode, String note) {
        assumeTrue(LossyDisks.unavailableOnMachine().isEmpty(), "needs lossy disks");
        Case.Body body = FakeHunt.of(
                c -> Journal.service(c, "fsync").onLossyDisks().start(),
                Map.of(),
                (c, _, _) -> c.check("first.bug", 1, is(2)));
        Result result = hunt.run("--choose disk-mode=" + mode, Idle.replaying(body, "power-loss 1"));
        assertThat(result.reason(), result.notes(), hasItem(startsWith(note)));
    }

    @Test
    void anErrorIsNamedByItsRootCauseAndPrintedWithoutItsBulk() throws IOException {
        String error = "open failed: cannot start\ncaused by bad page " + "ff".repeat(5000) + "\ncaused by end of file";
        Result result = hunt.run(
                ONE_ROUND,
                FakeHunt.checking((c, _, _) -> c.check(
                        "store.opens",
                        List.of(Symptom.of("open failed")
                                .causedBy("end of file")
                                .shownBy(error)),
                        Counterexamples.none("it opens"))));
        assertThat(hunt.titles(), contains("999/store.opens (open failed: end of file)"));
        assertThat(result.notes(), hasItem(allOf(startsWith("found"), containsString("ff … ff"))));
    }

    @Test
    void theLibrariesOfADriverStandForAnUnknownRelease() throws IOException {
        Path driver = Files.writeString(
                hunt.folder().resolve("Mine.java"),
                "//DEPS com.fasterxml.jackson.core:jackson-databind:2.22.1\n//DEPS org.example:store:1.2\n");
        hunt.run(ONE_ROUND + " --driver " + driver, FakeHunt.checking((c, _, _) -> c.check("first.bug", 1, is(2))));
        assertThat(Files.readString(hunt.file("finding.json")), containsString("\"org.example:store:1.2\""));
    }

    @Test
    void aStepWithAZeroSaysWhatIsWrong() {
        Result result = hunt.run("", Idle.replaying(FakeHunt.checking((_, _, _) -> {}), "kill-at 1 any 1 0"));
        assertThat(result.reason(), containsString("no number may be 0"));
    }
}
