package driver;

import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A replicated log of your own, in one file beside its source: how a node is started, what it tells of itself, and a client that appends and reads. The cases
 * bring the rest: clusters, faults, histories and their judge.
 *
 * <pre>
 * ./jbang run_all.java 101-199 --driver MyLog.java
 * </pre>
 *
 * A server may keep many logs. Their names are of letters, digits and dashes. The class has a constructor without parameters. Any method may throw what it
 * likes: a node that cannot be asked is one that does not answer.
 */
public interface LogServer extends Server {
    /** What the cases cannot know by themselves. One that needs what is missing here is skipped, and says so. */
    enum Feature {
        /** {@link Client#readLocally} reads what this node itself stores. */
        LOCAL_READS
    }

    @Override
    Client connect(Place node) throws Exception;

    default Set<Feature> features() {
        return Set.of();
    }

    /**
     * The number of nodes in a hunt, unless {@code --nodes} gives another. With 1, cases that need peers are skipped.
     * Otherwise each fixed case chooses its size.
     */
    default int clusterSize() {
        return 3;
    }

    /** The id of the node that leads this log, as this node tells; for servers in which each log has a leader of its own. */
    default OptionalInt leader(Place node, String log) throws Exception {
        return tell(node).leader();
    }

    /** One client at one node. */
    interface Client extends AnyClient {
        /** Makes a log, where the first record does not. It may be there already. */
        default void create(String log) throws Exception {}

        /** What {@link #append} returns where the server acknowledges a record without telling its place. */
        long NO_PLACE = -1;

        /** Returns the record's place: 0 for the first one of a log, and one more for each that follows; or {@link #NO_PLACE}. It is acknowledged by that. */
        long append(String log, byte[] record) throws Exception;

        /** Records from this place on, in order; as many at a time as you like, and none at the end. All that was acknowledged before is shown, whichever node is asked. */
        List<byte[]> read(String log, long from) throws Exception;

        /** As {@link #read}, of what this node itself stores, be it less. */
        default List<byte[]> readLocally(String log, long from) throws Exception {
            throw new UnsupportedOperationException("no local reads");
        }
    }
}
