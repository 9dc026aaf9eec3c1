package trace;

import java.io.IOException;
import java.util.List;

/**
 * Follows the processes of one {@link Tracer}, on its thread. A traced thread is stopped during each of its events, and
 * continues afterwards unless a listener {@linkplain Tracee#holdUntil holds} it. An I/O error is ignored if the thread
 * was killed meanwhile. Any other exception ends the tracer. One listener of each tracer should report {@link #denied}
 * and {@link #failed}, unless the command can do without it.
 */
public interface TraceListener {
    /** The calls for {@link #syscallEntered}. Asked once, before the start. */
    default List<SyscallRule> syscalls() {
        return List.of();
    }

    /** May change the command before it starts. Called on the thread that starts it. */
    default void prepare(ProcessBuilder builder) {}

    /** The command has not begun yet. */
    default void attached(Tracer tracer) {}

    /** The command will run untraced, unless this throws. Called on the thread that starts it. */
    default void denied(String reason) {}

    /** The tracer has failed. Its processes are killed once this returns. */
    default void failed(Throwable cause) {}

    /** The first process, or a forked one, has not run yet. */
    default void processStarted(Program program) throws IOException {}

    /** An exec has loaded a program. Returns whether this listener needs it; if none does, it runs untraced. */
    default boolean programLoaded(Tracee thread) throws IOException {
        return true;
    }

    /** Its process has ended, has loaded another program, or runs on untraced. */
    default void programEnded(Program program) {}

    /** The thread has run a breakpoint instruction. Returns whether this listener had put it there. */
    default boolean trapped(Tracee thread) throws IOException {
        return false;
    }

    /** One of the {@link #syscalls} of this listener is about to run. */
    default void syscallEntered(Syscall call) throws IOException {}

    /** The thread is about to make a 32-bit call, to which no rule applies. A few harmless ones are not reported. */
    default void foreignSyscallEntered(Tracee thread) {}
}
