package systems;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Path;
import java.util.List;
import kit.TestCase;
import kit.Verdict;
import kit.cleanup.SharedProcesses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real servers beside those that a case judges are ready, tell where they are, and come back after a kill. */
@Tag("long")
class HelperTest {
    @Test
    void eachServesAgainAfterAKill(@TempDir Path temp) {
        var result = TestCase.run(temp, c -> {
            for (Helper helper : List.of(Helper.redis(c), Helper.s3(c), Helper.postgres(c))) {
                c.check("url.has-the-address", helper.url(), containsString("//" + helper.address()));
                helper.kill();
                helper.start(); // returns when it serves
            }
        });
        SharedProcesses.endAll();
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.faults().stream().map(f -> f.target()).toList(), contains("redis", "s3proxy", "postgres"));
    }
}
