package kit.verdict;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class RequestOutcomeTest {
    private static final class DeadlineExceeded extends TimeoutException {}

    private static final class SlowRead extends SocketTimeoutException {}

    @Test
    void aSubclassOfATimeoutIsOneWhateverItsName() {
        assertThat(RequestOutcome.of(new DeadlineExceeded()), is(RequestOutcome.TIMED_OUT));
        assertThat(RequestOutcome.of(new IOException(new SlowRead())), is(RequestOutcome.TIMED_OUT));
    }

    @Test
    void bothDeadlinesOfOkHttpAreTimeouts() {
        assertThat(RequestOutcome.of(new InterruptedIOException("timeout")), is(RequestOutcome.TIMED_OUT));
        assertThat(RequestOutcome.of(new InterruptedIOException("deadline reached")), is(RequestOutcome.TIMED_OUT));
    }

    @Test
    void anInterruptIsNoTimeout() {
        assertThat(RequestOutcome.of(new InterruptedIOException()), is(RequestOutcome.UNKNOWN));
    }
}
