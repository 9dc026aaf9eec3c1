package driver;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * A lock service of your own: {@code ./jbang run_all.java 751-799 --driver MyLocks.java}
 * (docs/systems/coordination.md).
 */
public interface CoordinationServer extends SessionServer {
    /** Optional promises; docs/contracts/coordination.md has the clauses of each. */
    enum Feature {
        SYNCS,
        FENCING_TOKENS,
        ELECTIONS,
        MEMBERS,
        WATCHES,
        EVERY_CHANGE,
        SEMAPHORES,
        BARRIERS,
        IDS
    }

    /** Opens a session. The client renews its lease, of 4 s to 10 minutes, after each third of it or sooner. */
    Client connect(Place node, Duration lease) throws Exception;

    @Override
    default Client connect(Place node) throws Exception {
        return connect(node, Duration.ofMinutes(1));
    }

    @Override
    default Set<Feature> features() {
        return Set.of();
    }

    /** One session, always called by the same thread. Closing it gives up all that it holds. */
    interface Client extends AnyClient {
        /** Returns the fencing token, or 0 if the server has none; empty if the lock is held. It may wait a second. */
        OptionalLong tryLock(String lock) throws Exception;

        /** Releases a lock or a permit. Returns whether this client had held it until now, by the server's word. */
        boolean release(String name) throws Exception;

        /** Takes one permit of a semaphore that has so many, if one is free. */
        default boolean tryAcquire(String semaphore, int permits) throws Exception {
            throw missing("tryAcquire");
        }

        /** Whether this client leads now. It is a candidate from the first call on, also after its lease ran out. */
        default boolean leads(String election) throws Exception {
            throw missing("leads");
        }

        /** Adds an entry to a group, for as long as this session lasts. */
        default void join(String group, String member) throws Exception {
            throw missing("join");
        }

        default Set<String> members(String group) throws Exception {
            throw missing("members");
        }

        default void put(String key, String value) throws Exception {
            throw missing("put");
        }

        /** Reports the values that are put after this call has returned, also across a lost connection. */
        default void watch(String key, Consumer<String> listener) throws Exception {
            throw missing("watch");
        }

        /** Arrives at a barrier. The result is done once so many parties have arrived. */
        default Future<?> arrive(String barrier, int parties) throws Exception {
            throw missing("arrive");
        }

        default long nextId(String generator) throws Exception {
            throw missing("nextId");
        }

        private static Exception missing(String method) {
            return new UnsupportedOperationException(method + "()");
        }
    }
}
