package systems.database;

import cluster.OlderRelease;
import deploy.Deployment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Options;

/** Starts the servers of one product, each on the data of an empty folder, after which its process is called. */
public interface Driver {
    /** Prepares a server with an empty database; the caller starts its process. */
    Server primary(Path folder);

    /** Prepares one that repeats what the primary does, and can be read. @throws kit.Skipped where this product has none here */
    Server replica(Server primary, Path folder);

    /** The release before the one under test, which has to read the same files. */
    default OlderRelease older(Options options) {
        return OlderRelease.ofProgram(options);
    }

    /** Makes the tables on both servers, and lets the second one apply the first one's changes of them. */
    void subscribe(Server from, Server to, String schema, List<String> tables);

    /** Dumps a schema by the product's own programs, and loads it into another server that runs. */
    void dump(Server from, Server to, String schema);

    /** Backs up the files of a running server into an empty folder. It throws unless the backup is complete. */
    void take(Server from, Path folder);

    /** Prepares a server of this deployment on the backup in the folder. */
    Server restore(Path folder, Deployment place);

    /** Whether the programs that {@link #take} needs are installed. */
    default boolean hasBackupTools() {
        return true;
    }

    /** A change feed of this name, for a hunt; empty if the server has none with its settings. */
    default Optional<Feed> feed(String name) {
        return Optional.empty();
    }

    /** Statements on the table {@code lists} that a hunt runs beside its clients, by the names of their steps. */
    default Map<String, String> maintenance() {
        return Map.of();
    }
}
