package crash.record;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import trace.NativeFiles;
import trace.Syscall;
import trace.SyscallRule;
import trace.TraceListener;

/**
 * Makes the stat calls about a copy's files in place of the program, and answers with {@link RecordedStamps}. That
 * takes one stop instead of two. The call itself never runs, so no other listener may follow it.
 */
public record DirectStats(RecordedStamps stamps) implements TraceListener {
    private static final int ENOENT = 2;
    private static final char UNDECODED_BYTE = '\uFFFD';

    @Override
    public List<SyscallRule> syscalls() {
        return stamps.syscalls();
    }

    @Override
    public void syscallEntered(Syscall call) {
        if (!stamps.showsAny() || !call.thread().program().isAccessible() || !answers(call))
            stamps.syscallEntered(call);
    }

    private boolean answers(Syscall call) {
        try {
            return switch (call.number()) {
                case RecordedStamps.STAT -> answersByPath(call, 0, 0);
                case RecordedStamps.LSTAT -> answersByPath(call, 0, NativeFiles.NO_FOLLOW);
                case RecordedStamps.FSTAT -> answersByDescriptor(call, call.argument(1));
                case RecordedStamps.NEWFSTATAT ->
                    call.intArgument(3) == NativeFiles.EMPTY_PATH
                            ? pathAt(call, 1).isEmpty() && answersByDescriptor(call, call.argument(2))
                            : answersByPath(call, 1, call.intArgument(3));
                default -> false;
            };
        } catch (IOException _) {
            return false; // the kernel answers a bad address with EFAULT
        }
    }

    /** The buffer for the answer is the argument after the path. */
    private boolean answersByPath(Syscall call, int argument, int flags) throws IOException {
        String path = pathAt(call, argument);
        if (!stamps.isInCopy(path) || path.indexOf(UNDECODED_BYTE) >= 0) return false;
        byte[] fields = new byte[RecordedStamps.STAT_BYTES];
        int errno = NativeFiles.stat(path, flags, fields);
        if (errno == 0) answer(call, call.argument(argument + 1), fields);
        else if (errno == ENOENT) call.refuse(ENOENT);
        return errno == 0 || errno == ENOENT;
    }

    private boolean answersByDescriptor(Syscall call, long address) throws IOException {
        int descriptor = call.intArgument(0);
        byte[] fields = new byte[RecordedStamps.STAT_BYTES];
        if (descriptor < 0 || NativeFiles.stat(call.thread().files().pathOf(descriptor), 0, fields) != 0) return false;
        answer(call, address, fields);
        return true;
    }

    private void answer(Syscall call, long address, byte[] fields) throws IOException {
        stamps.showInStat(ByteBuffer.wrap(fields).order(ByteOrder.LITTLE_ENDIAN));
        call.thread().program().memory().write(address, fields);
        call.refuse(0);
    }

    private static String pathAt(Syscall call, int argument) throws IOException {
        return call.thread().program().memory().readPath(call.argument(argument));
    }
}
