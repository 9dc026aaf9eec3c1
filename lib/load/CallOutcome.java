package load;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.util.SplittableRandom;
import kit.verdict.RequestOutcome;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * How a call through a client library ended.
 *
 * @param error null for a correct response
 * @param unanswered whether the error is a timeout or a failed connection, rather than a wrong response
 */
record CallOutcome(String error, boolean unanswered) {
    static CallOutcome of(Operation.Call call, SplittableRandom random) {
        try {
            return new CallOutcome(call.perform(random), false);
        } catch (Exception e) {
            return new CallOutcome(e.getClass().getSimpleName(), isUnanswered(e));
        }
    }

    private static boolean isUnanswered(Exception failure) {
        return RequestOutcome.of(failure) == RequestOutcome.TIMED_OUT
                || ExceptionUtils.getThrowableList(failure).stream().anyMatch(CallOutcome::isLostConnection);
    }

    /** HTTP clients wrap the end of a connection's stream. A bare EOFException may be a decoder's, on truncated data. */
    private static boolean isLostConnection(Throwable error) {
        return error instanceof SocketException
                || error instanceof ClosedChannelException
                || (error instanceof IOException && error.getCause() instanceof EOFException);
    }
}
