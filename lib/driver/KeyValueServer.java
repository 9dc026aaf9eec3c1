package driver;

import driver.kv.Range;
import driver.kv.Transaction;
import driver.kv.WatchSession;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A key-value store of your own, in one file beside its source: how a node is started, what it tells of itself, and a client. The cases
 * bring the rest: clusters, faults, histories and their judge.
 *
 * <pre>
 * ./jbang run_all.java 201-299 --driver MyStore.java
 * </pre>
 *
 * The class has a constructor without parameters. Any method may throw what it likes: a node that cannot be asked is one that does not answer.
 */
public interface KeyValueServer extends Server {
    /** What the cases cannot know by themselves. One that needs what is missing here is skipped, and says so. */
    enum Feature {
        /** {@link Client#setAll} sets several values as one. */
        BATCHES,
        /** {@link Client#getLocally} reads what this node itself has applied. */
        LOCAL_READS,
        /** {@link Client#delete} tells whether there was a value. */
        DELETES_TELL,
        /** {@link KeyValueServer#backup} and {@link KeyValueServer#restore} work. */
        BACKUPS
    }

    @Override
    Client connect(Place node) throws Exception;

    default Set<Feature> features() {
        return Set.of();
    }

    /**
     * Whether one node leads all keys. A sharded or leaderless store says no, and {@link #tell} gives {@code Told.noLeader()}.
     * Cases about a leader are then skipped.
     */
    default boolean hasSingleLeader() {
        return true;
    }

    /**
     * The number of nodes, unless {@code --nodes} gives another. With 1, cases that need peers are skipped. A greater
     * number holds for hunts, and for all cases of a store without a single leader.
     */
    default int clusterSize() {
        return 3;
    }

    /** Writes a backup of the running cluster to a new file, by way of this node, which leads. */
    default void backup(Place node, Path file) throws Exception {
        throw new UnsupportedOperationException("backup");
    }

    /** Fills the folder of a node of a new cluster from a backup: after {@code command()}, before its first start. */
    default void restore(Place node, Path file) throws Exception {
        throw new UnsupportedOperationException("restore");
    }

    /** Whether its other methods heed {@link Place#tls}. Cases about TLS are skipped otherwise. */
    default boolean supportsTls() {
        return false;
    }

    /**
     * Optional, with {@link #addMember} and {@link #removeMember}: the ids of the voters that this node knows. If only a
     * leader can tell, throw at the other nodes; an empty set means that the node has lost its configuration.
     */
    default Set<Integer> members(Place node) throws Exception {
        throw new UnsupportedOperationException("members()");
    }

    /**
     * Adds a voter by way of a member. The new one is down, and is started afterwards, unless
     * {@link #addsRunningMembers}. It may have been removed before, and still have its files. The call is repeated
     * until it returns, so it must accept a node that is a member already.
     */
    default void addMember(Place via, Place added) throws Exception {
        throw new UnsupportedOperationException("addMember()");
    }

    /** Whether a new member is started before {@link #addMember}, for a server that first lets it catch up. */
    default boolean addsRunningMembers() {
        return false;
    }

    /** Removes a voter by way of another one. The call is repeated until it returns. */
    default void removeMember(Place via, Place removed) throws Exception {
        throw new UnsupportedOperationException("removeMember()");
    }

    /** A value with its version: a number that grows with each write of the key, and is the same on all nodes. */
    record Versioned(String value, long version) {}

    /** One client at one node. */
    interface Client extends AnyClient {
        void set(String key, String value) throws Exception;

        /** The newest value: what a read must show that begins after a write was acknowledged. */
        Optional<String> get(String key) throws Exception;

        /** Returns whether there was a value, where the server tells. */
        boolean delete(String key) throws Exception;

        default void setAll(Map<String, String> pairs) throws Exception {
            throw new UnsupportedOperationException("no batches");
        }

        default Optional<String> getLocally(String key) throws Exception {
            throw new UnsupportedOperationException("no local reads");
        }

        /** Optional: sets the value if the key has the expected one, and returns whether it had. */
        default boolean compareAndSet(String key, String expected, String value) throws Exception {
            throw new UnsupportedOperationException("compareAndSet()");
        }

        /** Optional: adds text to the end of a value, or creates the key with it. */
        default void append(String key, String suffix) throws Exception {
            throw new UnsupportedOperationException("append()");
        }

        /** Optional: as {@link #get}, or as {@link #getLocally} if {@code locally}, with the version. */
        default Optional<Versioned> getVersioned(String key, boolean locally) throws Exception {
            throw new UnsupportedOperationException("getVersioned()");
        }

        /** Optional: all keys with this prefix that the node itself has applied. It makes the rounds of a hunt shorter. */
        default Map<String, Versioned> scanLocally(String prefix) throws Exception {
            throw new UnsupportedOperationException("scanLocally()");
        }

        /** Optional, and needed by all methods below: applies a transaction (docs/reference/watches.md). */
        default Transaction.Result transact(Transaction transaction) throws Exception {
            throw new UnsupportedOperationException("transact()");
        }

        /** Optional: reads a range. A compacted revision is {@link Refused}, and past ones may be unsupported. */
        default Range.Result readRange(Range range) throws Exception {
            throw new UnsupportedOperationException("readRange()");
        }

        /** Optional: drops the history before this revision, and waits until it is gone. */
        default void compactRevisions(long revision) throws Exception {
            throw new UnsupportedOperationException("compactRevisions()");
        }

        /** Optional: opens a further connection to this client's node, which outlives the client. */
        default WatchSession openWatchSession() throws Exception {
            throw new UnsupportedOperationException("openWatchSession()");
        }

        /** Optional, with the next two: returns the id of a new lease that lasts at least so long. */
        default String grantLease(Duration ttl) throws Exception {
            throw new UnsupportedOperationException("grantLease()");
        }

        /** Starts the time of a lease again. Returns false if the lease has ended. */
        default boolean renewLease(String lease) throws Exception {
            throw new UnsupportedOperationException("renewLease()");
        }

        /** Ends a lease, and deletes its keys. */
        default void revokeLease(String lease) throws Exception {
            throw new UnsupportedOperationException("revokeLease()");
        }
    }
}
