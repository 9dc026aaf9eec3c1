package trace;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Handles the calls {@code sync} and {@code syncfs} of a process and its descendants, which Linux does not pass to
 * FUSE. It uses the notifications of seccomp, so that the program itself runs untraced.
 */
public final class FileSystemSyncs implements TraceListener {
    private static final int CLOSE = 3;
    private static final int POLL = 7;
    private static final int IOCTL = 16;
    private static final int SYNC = 162;
    private static final int SYNCFS = 306;
    private static final int PIDFD_OPEN = 434;
    private static final int PIDFD_GETFD = 438;
    private static final long NOTIF_RECV = 0xc0502100L;
    private static final long NOTIF_SEND = 0xc0182101L;
    private static final short POLLIN = 1;
    private static final int EINTR = 4;
    private static final int EIO = 5;
    private static final int EBADF = 9;
    // the offsets in struct pollfd, seccomp_notif and seccomp_notif_resp
    private static final int EVENTS = 4;
    private static final int RETURNED_EVENTS = 6;
    private static final int THREAD = 8;
    private static final int NUMBER = 16;
    private static final int FIRST_ARGUMENT = 32;
    private static final int ERROR = 16;
    private static final int NOTIFICATION_BYTES = 80;
    private static final ThreadLocal<NativeBuffer> BUFFERS = NativeBuffer.perThread(NOTIFICATION_BYTES);

    private final Handler handler;

    /** Runs in place of the call, while the caller waits. The call fails with EIO if it throws. */
    @FunctionalInterface
    public interface Handler {
        /** The file is the one whose descriptor {@code syncfs} was given. */
        void sync(Optional<Path> file) throws IOException;
    }

    public FileSystemSyncs(Handler handler) {
        this.handler = handler;
    }

    /** Writes back the mapped pages of the file system that has this folder. */
    public static void flush(Path folder) {
        NativeFiles.open(folder.toString()).ifPresent(reader -> {
            try (reader) {
                RawSyscall.call(SYNCFS, reader.descriptor());
            }
        });
    }

    /** The process has not begun its program. Where Linux has no such notifications, the calls stay as they are. */
    void install(Injection thread, int process) throws IOException {
        long handle = RawSyscall.call(PIDFD_OPEN, process);
        try {
            // without a listener the filtered calls would fail, so the way to fetch it is tried first
            long trial = RawSyscall.call(PIDFD_GETFD, handle, 0, 0);
            RawSyscall.call(CLOSE, trial);
            long theirs = trial < 0
                    ? trial
                    : SeccompFilter.notifying(List.of(SYNC, SYNCFS)).tryInstall(thread);
            if (theirs < 0) {
                thread.call(CLOSE, -1); // any call ends the injection
                return;
            }
            long listener = RawSyscall.call(PIDFD_GETFD, handle, theirs, 0);
            thread.call(CLOSE, theirs);
            Thread.ofPlatform().daemon().name("syncs-" + process).start(() -> serve((int) listener));
        } finally {
            RawSyscall.call(CLOSE, handle);
        }
    }

    private void serve(int listener) {
        try {
            while (awaitCall(listener)) answerCall(listener);
        } finally {
            RawSyscall.call(CLOSE, listener);
        }
    }

    /** Returns false once all processes have ended. */
    private static boolean awaitCall(int listener) {
        NativeBuffer buffer = cleared();
        buffer.bytes().putInt(0, listener).putShort(EVENTS, POLLIN);
        long ready;
        do ready = RawSyscall.call(POLL, buffer.address(), 1, -1);
        while (ready == -EINTR);
        return (buffer.bytes().getShort(RETURNED_EVENTS) & POLLIN) != 0;
    }

    private void answerCall(int listener) {
        NativeBuffer buffer = cleared();
        if (RawSyscall.call(IOCTL, listener, NOTIF_RECV, buffer.address()) < 0) return; // the caller was killed
        long id = buffer.bytes().getLong(0);
        int errno = handle(buffer.bytes());
        cleared().bytes().putLong(0, id).putInt(ERROR, -errno);
        RawSyscall.call(IOCTL, listener, NOTIF_SEND, buffer.address());
    }

    private int handle(ByteBuffer call) {
        Optional<Path> file = Optional.empty();
        if (call.getInt(NUMBER) == SYNCFS) {
            String descriptor = new ThreadFiles(call.getInt(THREAD)).pathOf(call.getInt(FIRST_ARGUMENT));
            file = NativeFiles.linkTarget(descriptor).map(Path::of);
            if (file.isEmpty()) return EBADF;
        }
        try {
            handler.sync(file);
            return 0;
        } catch (IOException | RuntimeException _) {
            return EIO;
        }
    }

    private static NativeBuffer cleared() {
        NativeBuffer buffer = BUFFERS.get();
        buffer.bytes().put(0, new byte[NOTIFICATION_BYTES]);
        return buffer;
    }

    @Override
    public boolean programLoaded(Tracee thread) {
        return false;
    }
}
