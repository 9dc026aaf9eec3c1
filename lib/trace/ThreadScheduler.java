package trace;

import java.io.IOException;
import java.util.List;

/** The listener that decides when each thread runs. Its tracer resumes no thread by itself. */
public interface ThreadScheduler extends TraceListener {
    /** Whether a call runs without a stop, unless a rule selects it. */
    boolean isFree(int call);

    List<SyscallExemption> exemptions();

    /** Runs on the tracer's thread. The first thread has stopped in a read. All processes are killed on return. */
    void schedule(ScheduledThread first) throws IOException;

    /** {@link Tracer#interruptWait} has ended a wait for a thread. The wait goes on, unless this throws. */
    void waitInterrupted();
}
