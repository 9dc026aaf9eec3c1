package simulation.kernel;

import java.io.IOException;

/** Follows the threads and processes of a simulation. All threads are stopped during each event. */
public interface Lifecycle {
    /** Process 1 is about to fork the command, which inherits the effects of the calls that are injected here. */
    default void initStarted(SimThread init) throws IOException {}

    /** The command's program is loaded, and no thread has run yet. */
    default void commandStarted(SimProcess command) throws IOException {}

    default void processStarted(SimProcess child, SimThread creator) throws IOException {}

    /** For the first thread of a process, this follows {@link #processStarted}. */
    default void threadStarted(SimThread thread, SimThread creator) throws IOException {}

    /** An exec has succeeded, and the program has run no instruction yet. */
    default void programLoaded(SimThread thread) throws IOException {}

    default void threadEnded(SimThread thread) throws IOException {}

    /** Its descriptors are closed, and Linux has sent its exit signal to its parent. */
    default void processEnded(SimProcess process) throws IOException {}

    /** The remaining processes are about to be killed. Their ends are not reported. */
    default void runEnding() throws IOException {}
}
