package systems.database;

import deploy.Deployment;
import java.nio.file.Path;

/** A product's way to back up the files of a running server. */
public interface FileBackups {
    /** Fills an empty folder. It throws unless the backup is complete. */
    void take(Server from, Path folder);

    /** Prepares a server of this deployment on the backup in the folder. */
    Server restore(Path folder, Deployment place);
}
