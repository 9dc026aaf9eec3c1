package kit.simulated;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import kit.verdict.KitFailure;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** The simulator, as a process inside a simulation sees it. */
public final class Simulator {
    /** The simulator sets this variable for its command. */
    public static final String INSIDE_VARIABLE = "CASEBOOK_SIMULATED";
    /** A program that starts with this variable belongs to the node of that name, and so do its descendants. */
    public static final String NODE_VARIABLE = "CASEBOOK_SIMULATED_NODE";
    /** A program that starts with this variable gives its node so many CPUs. */
    public static final String CPUS_VARIABLE = "CASEBOOK_SIMULATED_CPUS";

    /** A JVM that starts with this variable can be held inside its methods. The value is the path of the agent. */
    public static final String JAVA_AGENT_VARIABLE = "CASEBOOK_SIMULATED_JAVA_AGENT";

    /** The virtual microseconds that each system call of a node takes. */
    public static final String CALL_MICROS_VARIABLE = "CASEBOOK_SIMULATED_CALL_US";
    /**
     * {@code syscall(CONTROL_CALL, request, length, reply, capacity)} returns the full length of the reply, which
     * begins with {@link #OK} or {@link #ERROR}. An empty request fetches the thread's last reply again.
     */
    public static final int CONTROL_CALL = 1000;

    /** The request of {@link #checkpoint}. */
    public static final String CHECKPOINT_REQUEST = "checkpoint";

    public static final String OK = "+";
    public static final String ERROR = "-";

    private static final boolean IS_INSIDE = System.getenv(INSIDE_VARIABLE) != null;
    private static final int USUAL_REPLY_BYTES = 4096;

    /** Links the function at its first use. */
    private static final class Libc {
        @SuppressWarnings("restricted")
        static final MethodHandle SYSCALL = Linker.nativeLinker()
                .downcallHandle(
                        Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                        FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG, ADDRESS, JAVA_LONG),
                        Linker.Option.firstVariadicArg(1));
    }

    private Simulator() {}

    public static boolean isInside() {
        return IS_INSIDE;
    }

    /** Sends {@code SERVICE VERB ARGUMENTS}, and returns the reply. An error reply throws a {@link KitFailure}. */
    public static String ask(String request) {
        try (var arena = Arena.ofConfined()) {
            MemorySegment reply = arena.allocate(USUAL_REPLY_BYTES);
            long length = call(arena.allocateFrom(JAVA_BYTE, request.getBytes(StandardCharsets.UTF_8)), reply);
            if (length < 0) throw new KitFailure("simulator", "it does not answer this process");
            if (length > reply.byteSize()) {
                reply = arena.allocate(length);
                call(MemorySegment.NULL, reply);
            }
            String text = new String(reply.asSlice(0, length).toArray(JAVA_BYTE), StandardCharsets.UTF_8);
            if (text.startsWith(ERROR)) throw new KitFailure("simulator", text.substring(ERROR.length()));
            return text.substring(OK.length());
        }
    }

    /** Saves the simulation once all other threads wait. Returns in each run from there, with that run's reply. */
    public static String checkpoint() {
        return ask(CHECKPOINT_REQUEST);
    }

    private static long call(MemorySegment request, MemorySegment reply) {
        try {
            return (long)
                    Libc.SYSCALL.invokeExact((long) CONTROL_CALL, request, request.byteSize(), reply, reply.byteSize());
        } catch (Throwable e) {
            throw ExceptionUtils.asRuntimeException(e);
        }
    }
}
