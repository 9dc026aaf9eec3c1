package lossydisk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Creates the files of FIFOs and Unix sockets. It uses the system call, since glibc exports mknod only from 2.33 on. */
final class SpecialFiles {
    private static final long MKNODAT = System.getProperty("os.arch").equals("amd64") ? 259 : 33;
    private static final long AT_FDCWD = -100;
    private static final MethodHandle SYSCALL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG, JAVA_LONG),
                    Linker.Option.firstVariadicArg(1));

    private SpecialFiles() {}

    static void create(Path file, int mode) throws IOException {
        long result;
        try (var arena = Arena.ofConfined()) {
            result =
                    (long) SYSCALL.invokeExact(MKNODAT, AT_FDCWD, arena.allocateFrom(file.toString()), (long) mode, 0L);
        } catch (Throwable e) {
            throw new IOException("cannot call mknodat", e);
        }
        if (result != 0) throw new IOException("cannot create the FIFO or socket " + file);
    }
}
