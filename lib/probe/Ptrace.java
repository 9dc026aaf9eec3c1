package probe;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** The system calls of a tracer on Linux x86-64. Only the thread that has attached may make them. */
final class Ptrace {
    static final int SIGTRAP = 5;
    static final int EVENT_EXEC = 4;
    static final int EVENT_STOP = 128;
    // the causes of a SIGTRAP
    static final int BY_INSTRUCTION = 0x80;
    static final int BY_STEP = 2;

    private static final int PEEKDATA = 2;
    private static final int PEEKUSER = 3;
    private static final int POKEUSER = 6;
    private static final int CONT = 7;
    private static final int SINGLESTEP = 9;
    private static final int DETACH = 17;
    private static final int GETSIGINFO = 0x4202;
    private static final int SEIZE = 0x4206;
    private static final int LISTEN = 0x4208;
    /** TRACEFORK, TRACEVFORK, TRACECLONE and TRACEEXEC; and EXITKILL, so that no tracee outlives its tracer. */
    private static final int OPTIONS = 0x10001e;
    /** __WALL and __WNOTHREAD: all tracees of this thread, and no child of another. */
    private static final int OWN_TRACEES = 0x60000000;

    private static final int WNOHANG = 1;
    private static final int EINTR = 4;
    private static final int RIP = 16 * Long.BYTES;
    private static final int RSP = 19 * Long.BYTES;
    private static final int SIGINFO_BYTES = 128;
    private static final int SI_CODE = 8;

    private static final MethodHandle PTRACE = libc(
            "ptrace",
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    private static final MethodHandle WAITPID = libc(
            "waitpid",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, ValueLayout.ADDRESS, JAVA_INT),
            Linker.Option.captureCallState("errno"));

    private final MemorySegment buffer = Arena.ofAuto().allocate(SIGINFO_BYTES, Long.BYTES);
    private final MemorySegment errno = Arena.ofAuto().allocate(Linker.Option.captureStateLayout());

    /** An answer of waitpid. The thread is 0 if none has news, and negative if none is left. */
    record Status(int thread, int code) {
        boolean hasEnded() {
            return (code & 0xff) != 0x7f;
        }

        int signal() {
            return (code >> 8) & 0xff;
        }

        int event() {
            return code >> 16;
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle libc(String name, FunctionDescriptor type, Linker.Option option) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, option);
    }

    /** Returns -1 if it fails, as for a thread that has just been killed. */
    private static long call(int request, int thread, long address, long data) {
        try {
            return (long) PTRACE.invokeExact(request, thread, address, data);
        } catch (Throwable e) {
            throw ExceptionUtils.asRuntimeException(e);
        }
    }

    Status next(boolean blocks) {
        try {
            int thread = (int) WAITPID.invokeExact(errno, -1, buffer, OWN_TRACEES | (blocks ? 0 : WNOHANG));
            return new Status(thread < 0 && errno.get(JAVA_INT, 0) == EINTR ? 0 : thread, buffer.get(JAVA_INT, 0));
        } catch (Throwable e) {
            throw ExceptionUtils.asRuntimeException(e);
        }
    }

    boolean attach(int process) {
        return call(SEIZE, process, 0, OPTIONS) == 0;
    }

    void detach(int thread) {
        call(DETACH, thread, 0, 0);
    }

    /** Delivers the signal, unless it is 0. */
    void resume(int thread, int signal) {
        call(CONT, thread, 0, signal);
    }

    void step(int thread) {
        call(SINGLESTEP, thread, 0, 0);
    }

    /** Leaves the thread stopped until its process gets SIGCONT. */
    void leaveStopped(int thread) {
        call(LISTEN, thread, 0, 0);
    }

    int trapCause(int thread) {
        return call(GETSIGINFO, thread, 0, buffer.address()) == 0 ? buffer.get(JAVA_INT, SI_CODE) : 0;
    }

    long position(int thread) {
        return call(PEEKUSER, thread, RIP, 0);
    }

    void jump(int thread, long address) {
        call(POKEUSER, thread, RIP, address);
    }

    /** Returns from a function that the thread has only just entered. */
    void returnAtOnce(int thread) {
        long stack = call(PEEKUSER, thread, RSP, 0);
        jump(thread, call(PEEKDATA, thread, stack, 0));
        call(POKEUSER, thread, RSP, stack + Long.BYTES);
    }
}
