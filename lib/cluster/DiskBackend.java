package cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.verdict.KitComponent;

/** The mechanism behind {@link LossyDisks}: FUSE, a tracer, the simulator, or the recorder of a crash-point search. */
public interface DiskBackend extends KitComponent {
    /** Makes all disks while it is bound in a case's context. */
    interface Factory {
        DiskBackend create(Collection<Path> folders);
    }

    /** Answers a command of {@link LossyDisk}: a verb, the disk's name, and perhaps an argument. */
    String ask(String command);

    /** Whether it sees the writes of every process, and not only those of its nodes. */
    default boolean seesAllProcesses() {
        return true;
    }

    /** Precedes each start of the node that has this disk. */
    default void beforeStart(Node node, LossyDisk disk) {}

    /** A disk's folder and all below it, just after {@link LossyDisk#settle}. */
    default Stream<Path> settledFiles(Path folder) {
        return Leftovers.tree(folder);
    }

    /** Leaves the files of the disks in plain folders. */
    @Override
    void close() throws IOException;
}
