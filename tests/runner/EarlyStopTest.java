package runner;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A trial is stopped by a failed check, and by no other line of its log. */
class EarlyStopTest {
    @TempDir
    private Path temp;

    @Test
    void onlyAFailedCheckStopsIt() throws IOException, InterruptedException {
        Path log = Files.writeString(
                temp.resolve("case.log"),
                "12:00:00.001 UNDECIDED 201/get.value: no answer\n12:00:00.002 GET /k -> 500 FAILED to read\n");
        var stopped = new CountDownLatch(1);
        try (var _ = new EarlyStop(log, Duration.ZERO, stopped::countDown)) {
            assertThat(stopped.await(1, SECONDS), is(false));
            Files.writeString(log, "12:00:01.000 FAILED 201/get.value: expected a, but was b\n", APPEND);
            assertThat(stopped.await(30, SECONDS), is(true));
        }
    }
}
