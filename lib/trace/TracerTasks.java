package trace;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Hands work to a tracer's thread. That sleeps in waitpid, from which only a signal can wake it. */
final class TracerTasks {
    /** The JVM does not use it. */
    private static final int SIGURG = 23;

    private static final int SIGPROCMASK = 14;
    private static final int SIG_UNBLOCK = 1;
    private static final int GETTID = 186;
    private static final int TGKILL = 234;
    private static final int SIGACTION_BYTES = 152;
    /** A signal that comes just before the sleep is lost, so it is repeated. */
    private static final Duration REPEAT = Duration.ofMillis(1);

    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
    /** The system's id of the tracer's thread, or 0 while that takes no work. */
    private volatile long thread;

    private volatile Thread owner;

    private record Task(Runnable work, Thread caller) {}

    /** The calling thread takes work from now on. */
    void open() {
        try (var arena = Arena.ofConfined()) {
            // any harmless C function will do as the handler
            MemorySegment action = arena.allocate(SIGACTION_BYTES, Long.BYTES);
            action.set(ADDRESS, 0, RawSyscall.address("getpid"));
            int result =
                    (int) RawSyscall.function("sigaction", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS))
                            .invokeExact(SIGURG, action, MemorySegment.NULL);
            if (result != 0) throw new IllegalStateException("cannot handle SIGURG");
            MemorySegment signals = arena.allocateFrom(JAVA_LONG, 1L << (SIGURG - 1));
            RawSyscall.call(SIGPROCMASK, SIG_UNBLOCK, signals.address(), 0, Long.BYTES);
        } catch (Throwable e) {
            throw ExceptionUtils.asRuntimeException(e);
        }
        owner = Thread.currentThread();
        thread = RawSyscall.call(GETTID);
    }

    /** Returns once the work is done. It is dropped if no thread takes work. */
    void await(Runnable work) {
        if (Thread.currentThread().equals(owner)) {
            work.run();
            return;
        }
        var task = new Task(work, Thread.currentThread());
        tasks.add(task);
        boolean interrupted = false;
        while (thread != 0 && tasks.contains(task)) {
            interruptWait();
            LockSupport.parkNanos(REPEAT.toNanos());
            interrupted |= Thread.interrupted();
        }
        tasks.remove(task);
        if (interrupted) Thread.currentThread().interrupt();
    }

    void interruptWait() {
        long id = thread;
        if (id != 0) RawSyscall.call(TGKILL, ProcessHandle.current().pid(), id, SIGURG);
    }

    void runPending() {
        for (Task task = tasks.peek(); task != null; task = tasks.peek()) {
            task.work().run();
            tasks.remove(task);
            LockSupport.unpark(task.caller());
        }
    }

    void close() {
        thread = 0;
    }
}
