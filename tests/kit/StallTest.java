package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.closeTo;
import static org.hamcrest.Matchers.is;

import cluster.Cluster;
import cluster.Wait;
import cluster.Wait.Seen;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kit.os.CpuTime.Spent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starvation does not excuse servers that had CPU time. */
class StallTest {
    private static final double STARVED = 5;

    @TempDir
    private Path folder;

    @Test
    void aLongWaitWithCpuTimeFailsOnAMachineThatWasStarved() {
        Result result = TestCase.run(folder, List.of(), STARVED, c -> {
            c.served();
            Wait.until(
                    "the follower catches up",
                    Duration.ofSeconds(1),
                    new Cluster(List.of()),
                    () -> Seen.notYet(idleWithCpuTime()));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.FAIL));
    }

    @Test
    void soDoesACheckWithALimit() {
        Result result = TestCase.run(
                folder,
                List.of(),
                STARVED,
                c -> c.checkWithin(Duration.ZERO, "node.follows", StallTest::idleWithCpuTime, is("caught up")));
        assertThat(result.reason(), result.verdict(), is(Verdict.FAIL));
    }

    private static String idleWithCpuTime() {
        Patience.lastWhile(had -> !had, Duration.ofMinutes(1), Patience.of(Duration.ZERO)::hadCpuTime);
        return "behind";
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 1", "1, 10, 0.9", "10, 90, 0.1", "50, 450, 0.1"})
    void theSlowestProcessDecidesHowMuchTimeWasGranted(double ran, double waited, double share) {
        assertThat(
                Processors.grantedShare(List.of(new Spent(1, 0), new Spent(ran, waited)), 100), closeTo(share, 1e-9));
    }
}
