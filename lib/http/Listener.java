package http;

import java.util.OptionalInt;
import kit.verdict.RequestOutcome;

/** Hears every exchange of a client, and may put another answer in its place: that is how a check is seen to fail. */
public interface Listener {
    Listener NONE = new Listener() {};

    /** @param client name of the client, such as {@code n1}; @return what the caller gets */
    default Reply answered(String client, Reply reply) { return reply; }

    /**
     * A request got no whole answer; see {@link kit.verdict.FailedRequests#add}.
     *
     * @param line what was asked, an arrow, and why: {@code GET /k -> no answer: reset}
     */
    default void failed(RequestOutcome outcome, String line, Object... results) {}

    /** Called for each HTTP request, with the {@link System#nanoTime} of its start; no status without an answer. */
    default void ended(String method, long startNanos, OptionalInt status) {}
}
