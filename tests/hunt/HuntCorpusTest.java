package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.Result;
import kit.Verdict;
import kit.text.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.UserFolder;

@Tag("long")
class HuntCorpusTest {
    private final FakeHunt hunt;

    HuntCorpusTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
    }

    private Result run(String flags, boolean broken) {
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
        assertThat(run("--minutes 0", false).verdict(), is(Verdict.PASS));
        assertThat(label(), is("no longer seen"));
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
        var user = new UserFolder(hunt.folder());
        user.copy("docs/examples", "orders_hunt.java", "orders.py");
        String command = "orders_hunt.java --shrink-minutes 0 ";
        user.run(command + "--seed 5", 1);
        assertThat(Files.exists(hunt.folder().resolve("hunt-corpus")), is(false));
        for (int shard = 1; shard <= 2; shard++)
            user.run(command + "--shard " + shard + "/2 --corpus shards/" + shard, 1);
        assertThat(
                user.run("--merge shards", 1), stringContainsInOrder("merged: 2", "### New", "orders.are-all-there"));
        assertThat(user.run(command, 1), stringContainsInOrder("found before the search", ": known"));
        assertThat(user.run("--merge nowhere", 2), containsString("no corpus"));
    }
}
