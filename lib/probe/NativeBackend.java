package probe;

import java.io.IOException;
import java.util.List;
import trace.TraceListener;

/** The back end that probes native programs, and therefore starts the node's process. */
interface NativeBackend extends Backend {
    /** The other listeners share its tracer. */
    Process start(ProcessBuilder builder, List<TraceListener> others) throws IOException;

    default void close() {}
}
