package simulation.io;

import java.io.IOException;
import simulation.kernel.DrivenThread;

/** An open file at a checkpoint. Parallel runs share it, so it must not refer to any object of the former kernel. */
@FunctionalInterface
public interface SavedFile {
    /** Makes the thread open an equal file, and returns its descriptor. */
    int open(DrivenThread thread) throws IOException;
}
