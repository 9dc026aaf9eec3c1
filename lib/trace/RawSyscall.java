package trace;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Makes system calls without the C library, so that a failure comes back as a negative errno. That saves the linker's
 * capture of errno, whose memory segment is slow in a JVM with only the first compiler.
 */
public final class RawSyscall {
    private static final int ARGUMENTS = 6;
    private static final long MMAP = 9;
    private static final long MPROTECT = 10;
    private static final long READ_WRITE = 3;
    private static final long READ_EXECUTE = 5;
    private static final long PRIVATE_ANONYMOUS = 0x22;
    /** Moves the arguments of a C function to the registers of a system call. */
    private static final byte[] CODE = HexFormat.of()
            .parseHex(
                    "4889f8" // mov rax, rdi
                            + "4889f7" // mov rdi, rsi
                            + "4889d6" // mov rsi, rdx
                            + "4889ca" // mov rdx, rcx
                            + "4d89c2" // mov r10, r8
                            + "4d89c8" // mov r8, r9
                            + "4c8b4c2408" // mov r9, [rsp + 8]
                            + "0f05" // syscall
                            + "c3"); // ret

    private static final FunctionDescriptor TYPE = FunctionDescriptor.of(
            JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle FUNCTION = link();

    private RawSyscall() {}

    /** The address of a function of the C library. */
    static MemorySegment address(String function) {
        return Linker.nativeLinker().defaultLookup().findOrThrow(function);
    }

    @SuppressWarnings("restricted")
    static MethodHandle function(String name, FunctionDescriptor type) {
        return Linker.nativeLinker().downcallHandle(address(name), type);
    }

    @SuppressWarnings("restricted")
    private static MethodHandle link() {
        if (!Tracer.supportsPlatform()) throw new IllegalStateException("raw system calls need Linux on x86-64");
        MethodHandle libc = function("syscall", TYPE);
        long size = CODE.length;
        long page = invoke(libc, MMAP, 0, size, READ_WRITE, PRIVATE_ANONYMOUS, -1, 0);
        if (page < 0) throw new IllegalStateException("cannot map a page");
        MemorySegment.ofAddress(page).reinterpret(size).copyFrom(MemorySegment.ofArray(CODE));
        if (invoke(libc, MPROTECT, page, size, READ_EXECUTE, 0, 0, 0) < 0)
            throw new IllegalStateException("cannot make a page executable");
        return Linker.nativeLinker().downcallHandle(MemorySegment.ofAddress(page), TYPE);
    }

    private static long invoke(MethodHandle function, long number, long... all) {
        try {
            return (long) function.invokeExact(number, all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable e) {
            throw ExceptionUtils.asRuntimeException(e);
        }
    }

    /** Missing arguments are 0. */
    public static long call(int number, long... arguments) {
        long[] all = Arrays.copyOf(arguments, ARGUMENTS);
        return call(number, all[0], all[1], all[2], all[3], all[4], all[5]);
    }

    /** Allocates no array. */
    public static long call(int number, long rdi, long rsi, long rdx, long r10, long r8, long r9) {
        try {
            return (long) FUNCTION.invokeExact((long) number, rdi, rsi, rdx, r10, r8, r9);
        } catch (Throwable e) {
            throw ExceptionUtils.asRuntimeException(e);
        }
    }
}
