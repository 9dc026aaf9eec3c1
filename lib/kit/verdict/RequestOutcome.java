package kit.verdict;

import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.util.List;
import kit.SetupError;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** How a request ended, in any protocol. */
public enum RequestOutcome {
    /** The server gave a definite answer, which may be a no. */
    ANSWERED,
    /** The server answered that it cannot serve now, as by the status 503. */
    UNAVAILABLE,
    /** The request never reached the server. */
    NOT_SENT,
    /** The connection or the client library failed; the request may have taken effect. */
    UNKNOWN,
    /** A deadline passed; the request may have taken effect, or may yet. */
    TIMED_OUT;

    private static final List<String> OKHTTP_TIMEOUTS = List.of("timeout", "deadline reached");

    /** The result of a request, as a check may receive it. */
    public interface Source {
        RequestOutcome requestOutcome();
    }

    public static RequestOutcome ofStatus(int httpStatus) {
        if (httpStatus == 504) return TIMED_OUT;
        return httpStatus == 500 || httpStatus == 502 || httpStatus == 503 ? UNAVAILABLE : ANSWERED;
    }

    /** Classifies by the types of the exception and its causes. */
    public static RequestOutcome of(Throwable error) {
        List<Throwable> chain = ExceptionUtils.getThrowableList(error);
        if (chain.stream().anyMatch(RequestOutcome::isTimeout)) return TIMED_OUT;
        return chain.stream().anyMatch(ConnectException.class::isInstance) ? NOT_SENT : UNKNOWN;
    }

    /** The time-out classes of the JDK and of client libraries share no supertype, only the end of their name. */
    private static boolean isTimeout(Throwable error) {
        if (error instanceof SetupError setup) return setup.isTimeout();
        for (Class<?> type = error.getClass(); type != null; type = type.getSuperclass())
            if (type.getName().endsWith("TimeoutException")) return true;
        return error instanceof InterruptedIOException && OKHTTP_TIMEOUTS.contains(String.valueOf(error.getMessage()));
    }
}
