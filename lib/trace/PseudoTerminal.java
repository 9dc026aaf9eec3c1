package trace;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** A pseudo-terminal that appends its output to a file, byte for byte. A read from it returns nothing at once. */
public final class PseudoTerminal implements AutoCloseable {
    private static final int READ = 0;
    private static final int OPEN = 2;
    private static final int CLOSE = 3;
    private static final int POLL = 7;
    private static final int IOCTL = 16;
    /** O_RDWR, O_NOCTTY and O_CLOEXEC. */
    private static final int OPEN_FLAGS = 0x80102;

    private static final long TCSETS = 0x5402;
    private static final long TIOCSWINSZ = 0x5414;
    private static final long TIOCGPTN = 0x80045430L;
    private static final long TIOCSPTLCK = 0x40045431;
    /** The fields of struct termios as integers: no translation or echo, and B38400, CS8 and CREAD. */
    private static final int[] RAW_MODE = {0, 0, 0xbf, 0, 0, 0, 0, 0, 0};
    /** The rows, the columns, and an unknown size in pixels. */
    private static final short[] WINDOW = {50, 200, 0, 0};

    private static final int POLLIN = 1;
    private static final int POLL_MS = 20;
    private static final int BUFFER_BYTES = 4096;

    private final long master;
    private final Path device;
    private final long slave;
    private final Thread copier;
    private volatile boolean isClosing;
    private volatile Optional<IOException> failure = Optional.empty();

    public PseudoTerminal(Path file) throws IOException {
        try (var arena = Arena.ofConfined()) {
            master = RawSyscall.call(OPEN, arena.allocateFrom("/dev/ptmx").address(), OPEN_FLAGS);
            if (master < 0) throw new IOException("cannot open /dev/ptmx");
            MemorySegment number = arena.allocate(JAVA_INT);
            control(TIOCSPTLCK, number);
            control(TIOCGPTN, number);
            control(TCSETS, arena.allocateFrom(JAVA_INT, RAW_MODE));
            control(TIOCSWINSZ, arena.allocateFrom(JAVA_SHORT, WINDOW));
            device = Path.of("/dev/pts/" + number.get(JAVA_INT, 0));
            // while this is open, the terminal is not hung up between two programs
            slave = RawSyscall.call(OPEN, arena.allocateFrom(device.toString()).address(), OPEN_FLAGS);
            require(slave, "cannot open " + device);
        }
        copier = Thread.ofPlatform().daemon().name("terminal").start(() -> copyTo(file));
    }

    private void control(long request, MemorySegment argument) throws IOException {
        require(RawSyscall.call(IOCTL, master, request, argument.address()), "cannot set up a pseudo-terminal");
    }

    private void require(long result, String message) throws IOException {
        if (result >= 0) return;
        RawSyscall.call(CLOSE, master);
        throw new IOException(message);
    }

    /** The path to which programs write. */
    public Path device() {
        return device;
    }

    private void copyTo(Path file) {
        try (var arena = Arena.ofConfined();
                var out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
            MemorySegment request = arena.allocateFrom(JAVA_INT, (int) master, POLLIN);
            MemorySegment buffer = arena.allocate(BUFFER_BYTES);
            while (true) {
                boolean isLastLook = isClosing;
                long ready = RawSyscall.call(POLL, request.address(), 1, isLastLook ? 0 : POLL_MS);
                long count = ready > 0 ? RawSyscall.call(READ, master, buffer.address(), BUFFER_BYTES) : 0;
                if (count > 0) out.write(buffer.asSlice(0, count).toArray(JAVA_BYTE));
                else if (isLastLook && ready >= 0) return;
            }
        } catch (IOException e) {
            failure = Optional.of(e);
        } finally {
            RawSyscall.call(CLOSE, master);
        }
    }

    /** Waits until the file has all output. The programs must have ended. */
    @Override
    public void close() throws IOException {
        isClosing = true;
        RawSyscall.call(CLOSE, slave);
        Uninterruptibles.joinUninterruptibly(copier);
        if (failure.isPresent()) throw failure.get();
    }
}
