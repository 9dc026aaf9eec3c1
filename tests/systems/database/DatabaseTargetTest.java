package systems.database;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.startsWith;

import hunt.Hunt;
import java.nio.file.Path;
import java.util.List;
import kit.Result;
import kit.TestCase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.Database;

/** One round of a hunt with all workloads, on PostgreSQL. */
@Tag("long")
class DatabaseTargetTest {
    @TempDir
    private Path temp;

    @Test
    void aCorrectServerPassesAllWorkloadsAcrossAKill() {
        String flags = "--seed 1 --timeout 400 --minutes 0 --shrink-minutes 0 --faults kill --choose wal_level=logical"
                + " --choose schema-changes=on --choose change-feed=on --choose backup=on";
        Result result = TestCase.runOn(
                "database", temp, List.of(flags.split(" ")), c -> Hunt.run(c, setup -> Database.huntTarget(c, setup)));
        assertThat(result.verdict() + " " + result.reason(), startsWith("PASS"));
        for (String check : List.of("index.finds-every-row", "feed.misses-no-row", "restored.has-one-moment"))
            assertThat(result.checks().toString(), containsString(check));
    }
}
