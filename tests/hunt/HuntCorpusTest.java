package hunt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;

import com.fasterxml.jackson.databind.JsonNode;
import hunt.corpus.CorpusMerge;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Leftovers;
import kit.Result;
import kit.Verdict;
import kit.text.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import runner.WarmUserFolder;

@Tag("long")
class HuntCorpusTest {
    private final FakeHunt hunt;

    HuntCorpusTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
    }

    private Result run(String flags, boolean broken) {
        Leftovers.deleteTree(hunt.file("")); // each real run has a new folder
        return hunt.run(
                "--shrink-minutes 0 --corpus " + hunt.folder().resolve("corpus") + " " + flags,
                FakeHunt.checking((c, _, _) -> c.check("data.is-kept", broken, is(false))));
    }

    private JsonNode summary() throws IOException {
        return Json.MAPPER.readTree(hunt.file("hunt.json").toFile());
    }

    private String label() throws IOException {
        return summary().path("corpus").path("999/data.is-kept").asText();
    }

    @Test
    void aFindingIsNewThenKnownAndAfterTheFixNoLongerSeen() throws IOException {
        run("--minutes 0", true);
        assertThat(label(), is("new"));
        assertThat(run("--minutes 0", true).verdict(), is(Verdict.FAIL));
        assertThat(label(), is("known"));
        assertThat(
                "the replay came before any drawn round",
                summary().path("rounds").asInt(),
                is(0));
        run("--minutes 0 --faults pause", false);
        assertThat(label(), is("not replayed: this hunt has no kill"));
        for (int passes = 1; passes < 5; passes++) {
            assertThat(run("--minutes 0", false).verdict(), is(Verdict.PASS));
            assertThat(label(), stringContainsInOrder("undecided: 0 of " + passes, "reproduced 1 of 1"));
            assertThat(merge(), is(1));
        }
        run("--minutes 0", false);
        assertThat(label(), is("no longer seen"));
    }

    @Test
    void aHuntInRealTimeLeavesASimulatedFindingOpen() throws IOException {
        run("--minutes 0", true);
        Path folder = Leftovers.entries(hunt.folder().resolve("corpus/v1")).getFirst();
        for (Path file : Leftovers.entries(folder))
            Files.writeString(file, Files.readString(file).replaceAll("\"simulated\" ?: false", "\"seeds\": 9"));
        assertThat(run("--minutes 0", false).verdict(), is(Verdict.PASS));
        assertThat(label(), is(""));
        assertThat(merge(), is(1));
    }

    private int merge() {
        Path corpus = hunt.folder().resolve("corpus");
        var nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        return new CorpusMerge(corpus, nowhere, nowhere).run(List.of(corpus));
    }

    private String driverIn(String folder) throws IOException {
        return "--minutes 0 --driver "
                + Files.writeString(
                        Files.createDirectories(hunt.folder().resolve(folder)).resolve("Mine.java"), "");
    }

    @Test
    void onlyItsOwnDriverClosesAFindingUntilThatHasMoved() throws IOException {
        run(driverIn("a"), true);
        run(driverIn("b") + " --runs 1", false);
        assertThat(merge(), is(1));
        Files.delete(hunt.folder().resolve("a/Mine.java"));
        run(driverIn("b") + " --runs 1", false);
        assertThat(merge(), is(0));
    }

    @ParameterizedTest
    @CsvSource({"kill, true", "pause, false"})
    void aMergeFollowsTheLedgerWithOrWithoutAReplay(String fault, boolean broken) throws IOException {
        run(driverIn("a"), true);
        Path ledger = Files.writeString(
                hunt.folder().resolve("a/Mine.ledger.yaml"),
                "rows: [{check: 999/data.is-kept, clause: K4, seen: it, since: '1', reproduce: it}]");
        Result listed = run(driverIn("a") + " --faults " + fault, broken);
        assertThat(listed.reason() + listed.notes(), merge(), is(0));
        Files.delete(ledger);
        run(driverIn("a") + " --faults " + fault, broken);
        assertThat(merge(), is(1));
    }

    @ParameterizedTest
    @CsvSource({"repeat 20, 3, cut short", "repeat 1 on 4 clusters, 3, cut short", "wait 1, 5, needs 5 nodes"})
    void aWeakerReplayDoesNotCloseAFinding(String lastStep, int nodes, String reason) throws IOException {
        run("--minutes 0", true);
        Path folder = Leftovers.entries(hunt.folder().resolve("corpus/v1")).getFirst();
        try (var files = Files.newDirectoryStream(folder, "finding-*")) {
            File file = files.iterator().next().toFile();
            JsonNode finding = Json.MAPPER.readTree(file);
            finding.withArrayProperty("steps").add(lastStep);
            finding.withObjectProperty("origin").put("nodes", nodes);
            Json.MAPPER.writeValue(file, finding);
        }
        run("--minutes 0", false);
        assertThat(label(), stringContainsInOrder("not replayed", reason));
        assertThat(merge(), is(1));
    }

    @Test
    void aCorpusThatCannotBeWrittenIsOnlyAWarning() throws IOException {
        Files.createFile(
                Files.createDirectories(hunt.folder().resolve("corpus")).resolve("v1"));
        Result result = run("--minutes 0", false);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.notes(), hasItem(startsWith("corpus: cannot write")));
    }

    @Test
    void shardsMergeAndASeededRunHasNoCorpus() throws IOException {
        try (var user = WarmUserFolder.take()) {
            user.copy("docs/examples", "orders_hunt.java", "orders.py");
            String command = "orders_hunt.java --shrink-minutes 0 ";
            user.run(command + "--seed 5", 1);
            assertThat(Files.exists(user.path().resolve("hunt-corpus")), is(false));
            for (int shard = 1; shard <= 2; shard++)
                user.run(command + "--shard " + shard + "/2 --corpus shards/" + shard, 1);
            assertThat(
                    user.run("merge shards", 1), stringContainsInOrder("merged: 2", "### New", "orders.are-all-there"));
            assertThat(user.run(command, 1), stringContainsInOrder("found before the search", ": known"));
            assertThat(user.run("merge nowhere", 2), containsString("no corpus"));
        }
    }
}
