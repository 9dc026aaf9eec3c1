package workload;

import java.time.Duration;
import kit.UsageError;

/** Opens the connections of clients. The runner decides when, and gives each to one thread at a time. */
@FunctionalInterface
public interface Connector<C> {
    Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);
    /** For a client library that demands a limit of its own. The runner's timeout comes first. */
    Duration NO_LIMIT = Duration.ofHours(1);

    /** An exception rejects the operation that needed the connection. */
    C connect(int node) throws Exception;

    /** As {@link #connect}, for one of many clients that are meant to dial at once. */
    default C connectForBacklog(int node) throws Exception {
        return connect(node);
    }

    /** The limit of one operation with its connect, before {@code --time-scale}. It stretches on a starved machine. */
    default Duration timeout() {
        return DEFAULT_TIMEOUT;
    }

    /** Whether a connection can be used for a further turn. Otherwise it is closed. */
    default boolean isOpen(C connection) {
        return true;
    }

    /** Takes an intact connection back from its client. Returns false to have it closed. */
    default boolean reuse(int node, C connection) {
        return false;
    }

    /** Runs in the background. After a timeout, an operation may still be blocked on the connection. */
    default void close(C connection) throws Exception {
        if (connection instanceof AutoCloseable closeable) closeable.close();
    }

    /** Whether this exception of an operation stops all clients, and reaches the verdict. */
    default boolean isFatal(Throwable error) {
        return error instanceof UsageError || error instanceof VirtualMachineError || error instanceof LinkageError;
    }
}
