package http;

import kit.ClientThreads;

/**
 * Chooses the requests that may use a kept connection. A server may close one at any time (RFC 9112, 9.5), which
 * leaves the outcome of a request on it unknown. A background workload records that, so it always reuses connections
 * and never retries. Elsewhere a GET or HEAD is retried.
 */
public enum ConnectionReuse {
    /** For clients that record unknown outcomes themselves. */
    ALWAYS,
    /** The default: a write gets a new connection, as it cannot be retried. */
    FOR_READS,
    /** For servers on which a GET may have effects. */
    NEVER;

    boolean allows(String method) {
        return this == ALWAYS || ClientThreads.isWorkload() || (this == FOR_READS && mayRetry(method));
    }

    static boolean mayRetry(String method) {
        return !ClientThreads.isWorkload() && (method.equals("GET") || method.equals("HEAD"));
    }
}
