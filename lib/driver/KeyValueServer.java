package driver;

import java.nio.file.Path;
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

    /** The number of nodes of a store without a single leader, unless {@code --nodes} gives another. */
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
    }
}
