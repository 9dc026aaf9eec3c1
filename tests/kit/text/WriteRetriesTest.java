package kit.text;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteRetriesTest {
    private final List<String> console = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private final WriteRetries retries = new WriteRetries(() -> now.toNanos(), console::add);

    /** The seconds until the writes give up, if the disk stays full for so many seconds. */
    private int secondsWaited(int fullSeconds, String... files) {
        for (int second = 0; second < fullSeconds; second++) {
            for (String file : files) if (!retries.count(file)) return second;
            now = now.plusSeconds(1);
        }
        return fullSeconds;
    }

    @Test
    void allFilesShareOneMinuteAndOneMessage() {
        assertThat(secondsWaited(100, "a", "b"), is(60));
        assertThat(secondsWaited(100, "c"), is(0));
        assertThat(console, contains("a; retrying for up to a minute"));
    }

    @Test
    void theTimeBetweenTwoOutagesDoesNotCount() {
        assertThat(secondsWaited(11, "a"), is(11));
        now = now.plusHours(1);
        assertThat(secondsWaited(100, "b"), is(50));
        assertThat(console, contains("a; retrying for up to a minute", "b; retrying for up to a minute"));
    }
}
