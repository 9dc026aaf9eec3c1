package common.raft;

import java.io.DataInputStream;
import java.io.IOException;

/**
 * The state that the committed commands add up to. It is called by one thread at a time.
 *
 * @param <R> the result of a command
 */
public interface StateMachine<R> {
    R apply(byte[] command);

    /** A copy of the present state, which another thread writes while further commands are applied. */
    Encodable snapshot();

    /** Replaces the state by one that {@link #snapshot} has written. */
    void restore(DataInputStream in) throws IOException;
}
