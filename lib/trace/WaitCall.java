package trace;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/** The system calls that Linux ends with EINTR even if no handler runs, and that may safely be repeated: signal(7). */
enum WaitCall {
    READ(0),
    WRITE(1),
    READV(19),
    WRITEV(20),
    SENDFILE(40),
    CONNECT(42),
    ACCEPT(43),
    SENDTO(44),
    RECVFROM(45),
    SENDMSG(46),
    RECVMSG(47),
    SEMOP(65),
    SIGTIMEDWAIT(128),
    IO_GETEVENTS(208),
    SEMTIMEDOP(220),
    EPOLL_WAIT(232),
    EPOLL_PWAIT(281),
    ACCEPT4(288),
    RECVMMSG(299),
    SENDMMSG(307),
    IO_URING_ENTER(426),
    EPOLL_PWAIT2(441);

    static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    private static final int EAGAIN = 11;
    private static final int ETIME = 62;
    private static final int EINPROGRESS = 115;

    private static final int CLOSE = 3;
    private static final int GETSOCKOPT = 55;
    private static final int PIDFD_OPEN = 434;
    private static final int PIDFD_GETFD = 438;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_SNDTIMEO = 21;

    private static final int URING_EXT_ARG = 0x08;
    /** EXT_ARG, ABS_TIMER and EXT_ARG_REG. */
    private static final int URING_TIMEOUT_FLAGS = 0x68;

    private static final int URING_TIMEOUT_OFFSET = 16;

    private final int number;

    WaitCall(int number) {
        this.number = number;
    }

    static Optional<WaitCall> of(long number) {
        return Stream.of(values()).filter(call -> call.number == number).findFirst();
    }

    long resultOfTimeout() {
        return switch (this) {
            case EPOLL_WAIT, EPOLL_PWAIT, EPOLL_PWAIT2, IO_GETEVENTS -> 0;
            case IO_URING_ENTER -> -ETIME;
            case CONNECT -> -EINPROGRESS;
            default -> -EAGAIN;
        };
    }

    Duration timeout(long[] arguments, Program program) throws IOException {
        return switch (this) {
            case EPOLL_WAIT, EPOLL_PWAIT -> {
                int millis = (int) arguments[3]; // the upper half of the register is undefined
                yield millis < 0 ? FOREVER : Duration.ofMillis(millis);
            }
            case SEMOP -> FOREVER;
            case SIGTIMEDWAIT -> timespec(program, arguments[2]);
            case SEMTIMEDOP, EPOLL_PWAIT2 -> timespec(program, arguments[3]);
            case IO_GETEVENTS -> timespec(program, arguments[4]);
            case IO_URING_ENTER ->
                (arguments[3] & URING_TIMEOUT_FLAGS) == URING_EXT_ARG
                        ? timespec(program, program.memory().readLong(arguments[4] + URING_TIMEOUT_OFFSET))
                        : FOREVER;
            case READ, READV, RECVFROM, RECVMSG, RECVMMSG, ACCEPT, ACCEPT4 ->
                socketTimeout(program.pid(), arguments[0], SO_RCVTIMEO);
            case WRITE, WRITEV, SENDFILE, SENDTO, SENDMSG, SENDMMSG, CONNECT ->
                socketTimeout(program.pid(), arguments[0], SO_SNDTIMEO);
        };
    }

    private static Duration timespec(Program program, long address) throws IOException {
        if (address == 0) return FOREVER;
        return Duration.ofSeconds(
                program.memory().readLong(address), program.memory().readLong(address + Long.BYTES));
    }

    /** Asks a copy of the descriptor. Any failure leaves the answer at zero, which means no timeout. */
    private static Duration socketTimeout(int process, long descriptor, int option) {
        long handle = RawSyscall.call(PIDFD_OPEN, process);
        long socket = RawSyscall.call(PIDFD_GETFD, handle, descriptor);
        try (var arena = Arena.ofConfined()) {
            MemorySegment time = arena.allocate(JAVA_LONG, 2);
            MemorySegment size = arena.allocateFrom(JAVA_INT, (int) time.byteSize());
            RawSyscall.call(GETSOCKOPT, socket, SOL_SOCKET, option, time.address(), size.address());
            Duration timeout = Duration.ofSeconds(time.getAtIndex(JAVA_LONG, 0))
                    .plus(time.getAtIndex(JAVA_LONG, 1), ChronoUnit.MICROS);
            return timeout.isZero() ? FOREVER : timeout;
        } finally {
            RawSyscall.call(CLOSE, socket);
            RawSyscall.call(CLOSE, handle);
        }
    }
}
