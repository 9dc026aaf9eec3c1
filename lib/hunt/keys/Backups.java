package hunt.keys;

import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** Takes and restores the backups of a key-value cluster. */
public interface Backups {
    /** The node to take a backup from: one that says that it leads. */
    OptionalInt source();

    /** Returns the backup's file. */
    Path take(int node) throws Exception;

    /** Differs after each restart of the node. */
    long incarnation(int node);

    /** Starts a new cluster from a backup, and reads these keys. Absent ones are left out. */
    Map<String, String> restoreAndRead(Path file, Set<String> keys) throws Exception;
}
