package systems.engine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import crash.record.Recorder;
import hunt.Hunt;
import hunt.Replay;
import java.nio.file.Path;
import java.util.List;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class LuceneDriverTest {
    /** The first merge drops the deleted document, and the second needs a parent for the rest of its block. */
    @Test
    void aSortedIndexMergesAfterTheLastKeyOfABatchIsDeleted(@TempDir Path folder) {
        assumeTrue(Recorder.unavailable().isEmpty(), "this machine cannot trace");
        var replay = Replay.on("Lucene")
                .attempts(1)
                .steps(
                        "settings index-sort=on deletes=hard keys=60 maintenance=merge",
                        "round",
                        "write synced 0-9=10",
                        "write synced 9=delete",
                        "maintain merge",
                        "write synced 10-19=10",
                        "maintain merge",
                        "crash-state kill merge: acknowledge, mark, - @10");
        List<String> flags = List.of("--target", "lucene", "--seed", "1", "--shrink-minutes", "0", "--timeout", "600");
        Result result = TestCase.runOn("engine", folder, flags, replay.of(c -> Hunt.run(c, EmbeddedStore.forHunt(c))));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
