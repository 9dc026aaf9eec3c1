package simulation.io;

import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.NotRestorable;

/** A file that lives wholly in the simulator. Its methods never block: they return -EAGAIN, and it signals later. */
public abstract class VirtualFile extends OpenFile {
    private int references;

    protected VirtualFile() {}

    /** Returns the number of bytes put, 0 at the end of the file, or a negative errno. */
    public long read(Call call, Buffers into) {
        return -Errno.EINVAL;
    }

    /** Returns the number of bytes taken, or a negative errno. A blocking write is repeated until all are taken. */
    public long write(Call call, Buffers from) {
        return -Errno.EINVAL;
    }

    /** Without an outcome, the call goes to the placeholder. */
    public void ioctl(Call call) {}

    /** Whether pread and pwrite work. They ignore their offset. */
    public boolean acceptsOffset() {
        return false;
    }

    /** Whether a write that fails with EPIPE also sends the signal. */
    public boolean raisesSigpipe() {
        return true;
    }

    /** The caller saves O_NONBLOCK and the file's place in epolls. */
    protected SavedFile save() {
        throw new NotRestorable(name() + " is open");
    }

    /** Runs when the last reference is gone. */
    protected void closed() {}

    public final void retain() {
        references++;
    }

    public final void release() {
        if (--references > 0) return;
        leaveEpolls();
        closed();
    }

    final int references() {
        return references;
    }
}
