package driver.kv;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** A connection to one node that carries watches. It never reconnects: once it is broken, its methods throw. */
public interface WatchSession extends AutoCloseable {
    Set<Watch.Kind> kinds();

    /**
     * Whether a watch can begin at a revision, and gets the changes of each revision together, with their values and
     * revisions. Otherwise only the key of a change counts, and whether it is a deletion.
     */
    boolean isResumable();

    /** Returns once the node has registered the watch. All watches are added before the first poll. */
    void add(Watch watch) throws Exception;

    /**
     * Returns the next notifications in their order, and waits at most so long for the first one. Take no more than
     * {@code limit} messages from the connection, so that the server feels a slow watcher.
     */
    List<Notification> poll(int limit, Duration wait) throws Exception;

    /** Optional: asks for a progress notification to each watch. The server need not send one. */
    default void requestProgress() throws Exception {}
}
