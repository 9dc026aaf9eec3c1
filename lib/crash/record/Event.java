package crash.record;

import disk.Disk;
import disk.FileOp;
import java.util.List;

/** One step of a {@link Recording}. */
public sealed interface Event {
    /** The name of the calls that stand for stores to a mapped file. */
    String STORE = "store";

    /** The name of a write with {@code O_DIRECT}, which no kill ends early. */
    String DIRECT_WRITE = "direct write";

    /** The disk after this step. */
    Disk disk();

    /**
     * A change or sync of the folder. One system call may have several, such as a write with {@code O_DSYNC}.
     *
     * @param name the system call in its plain form, such as {@code rename}; {@code store} for a mapped file
     * @param path relative to the folder; the new name of a rename or link
     * @param continues whether no kill may come between the previous event and this one: they are of one system call,
     *     or their order with stores to a mapped file is unknown
     * @param callers the innermost first; empty if unknown
     */
    record Call(String name, String path, FileOp op, boolean continues, List<String> callers, Disk disk)
            implements Event {}

    /**
     * The workload begins an activity, such as {@code compact}, or got an answer.
     *
     * @param acknowledges whether more data is promised to be durable from here on
     */
    record Mark(String activity, boolean acknowledges, Disk disk) implements Event {}

    /** The program has printed so many bytes in all. */
    record Output(long printedBytes, Disk disk) implements Event {}
}
