package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;

import cluster.Wait;
import cluster.Wait.Seen;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Result;
import kit.TextFile;
import kit.Verdict;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.UserFolder;
import runner.WarmUserFolder;

/** The manual's example, by the runner in a folder of the user's. */
@Tag("long")
class HuntCommandTest {
    private static final String CASE = "orders_hunt.java";

    @AutoClose
    private final WarmUserFolder user = WarmUserFolder.take();

    private final Path folder = user.path();

    @BeforeEach
    void copyTheExample() throws IOException {
        user.copy("docs/examples", CASE, "orders.py");
    }

    /** It has two bugs, and a hunt may find either: it reuses ids after a restart, and it never calls fsync. */
    private void fixTheServer() throws IOException {
        Path server = folder.resolve("orders.py");
        String fsync = "fd = os.open('%s', os.O_RDONLY); os.fsync(fd); os.close(fd); ";
        Files.writeString(
                server,
                Files.readString(server)
                        .replace("last_id = 0", "last_id = len(list(pathlib.Path().glob('*.order')))")
                        .replace("import http", "import os, http")
                        .replace("pathlib.Path('new').rename", fsync.formatted("new") + "pathlib.Path('new').rename")
                        .replace("self.say(201)", fsync.formatted(".") + "self.say(201)"));
    }

    @Test
    void aFindingBecomesACaseThatIsRedUntilTheFix() throws IOException {
        assertThat(
                user.run(CASE + " --shrink-minutes 0.3", 1),
                allOf(containsString("found after"), containsString("shrunk from")));
        assertThat(
                Files.readString(folder.resolve("runs/latest/report.html")),
                containsString("Throughput over the hunt"));
        String found = "found_orders_are_all_there.java";
        Files.copy(folder.resolve("runs/latest/orders_hunt").resolve(found), folder.resolve(found));
        assertThat(user.run(found, 1), containsString("is missing"));
        fixTheServer();
        assertThat(user.run(found + " --runs 1", 0), containsString("1 PASS"));
    }

    @Test
    void theArchiveOfAFindingReplaysElsewhereAndHasNoSecret(@TempDir Path elsewhere) throws IOException {
        String secret = "very-secret-value";
        user.edit("orders.py", "last_id = 0", "last_id = 0; print('WARN <i>" + secret + "', flush=True)");
        assertThat(
                user.run(CASE + " --shrink-minutes 0 --faults kill --s3-secret-key " + secret, 1),
                containsString("finding.md"));
        assertThat(
                Files.readString(folder.resolve("runs/latest/report.html")),
                allOf(containsString("WARN &lt;i&gt;***"), not(containsString(secret))));
        try (var zip = FileSystems.newFileSystem(folder.resolve("runs/latest/orders_hunt/finding.zip"))) {
            for (Path file : Leftovers.tree(zip.getPath("/")).skip(1).toList()) {
                Path copy = Files.copy(file, Path.of(elsewhere.toString(), file.toString()));
                if (Files.isRegularFile(copy))
                    assertThat(file.toString(), TextFile.of(copy), not(containsString(secret)));
            }
        }
        assertThat(
                Files.readString(elsewhere.resolve("README.md")),
                stringContainsInOrder(
                        "is missing", "kill 1", "casebook found_orders_are_all_there.java", "MASKED_SECRET"));
        assertThat(new UserFolder(elsewhere).run("found_orders_are_all_there.java", 1), containsString("is missing"));
    }

    @Test
    void jobsAndShardsHaveTheirOwnSeeds() throws IOException {
        user.run(CASE + " --shrink-minutes 0 --jobs 2 --shard 2/3 --seed 5", 1);
        List<Long> seeds = Stream.of(".", "round-2")
                .map(round -> Result.read(folder.resolve("runs/latest/" + round + "/orders_hunt/result.json"))
                        .seed())
                .toList();
        assertThat(seeds, contains(1_000_008L, 1_000_009L));
    }

    @Test
    void anInterruptGivesTheVerdictSoFar() throws Exception {
        fixTheServer();
        Process hunt = user.command(CASE + " --minutes 5 --faults kill")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Path results = folder.resolve("runs/latest/orders_hunt");
        try {
            Wait.until(
                    "the second round runs",
                    Duration.ofMinutes(2),
                    () -> {},
                    () -> Seen.when(
                            StringUtils.countMatches(TextFile.of(results.resolve("case.log")), "hunt: round") > 1,
                            "not yet"));
        } finally {
            hunt.destroy();
            hunt.waitFor();
        }
        Result result = Result.read(results.resolve("result.json"));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.notes(), hasItem(startsWith("covered: ")));
    }
}
