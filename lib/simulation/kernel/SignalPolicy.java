package simulation.kernel;

import java.io.IOException;

/** Decides how signals affect scheduling. Masks, handlers and pending signals themselves are kept by Linux. */
public interface SignalPolicy {
    /** Whether a pending signal ends the wait. Asked when it begins, and after {@link SimThread#interrupt}. */
    boolean interrupts(SimThread thread, Wait wait) throws IOException;

    /** The thread is about to take the signal. Returns the one that it takes, or 0. That must not stop its process. */
    int deliver(SimThread thread, int signal) throws IOException;
}
