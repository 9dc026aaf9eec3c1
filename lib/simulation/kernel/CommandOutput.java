package simulation.kernel;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import kit.Unchecked;

/** Empties the pipe of the command's output and hashes its data, at moments that depend only on the run. */
final class CommandOutput {
    private static final int PIPE_BYTES = 1 << 16;
    private static final int O_NONBLOCK = 0x800;
    private static final int F_SETFL = 4;
    // the longest delays for data that was written through another descriptor than 1 and 2
    private static final int MAX_CALLS = 1024;
    private static final long MAX_NANOS = 50_000_000;

    private final Kernel kernel;
    private final ByteBuffer buffer = Native.buffer(PIPE_BYTES);
    private final long address = Native.address(buffer);
    private int pipe = -1;
    private OutputStream target;
    private boolean expectsData;
    private int calls;
    private long drainedAt;

    CommandOutput(Kernel kernel) {
        this.kernel = kernel;
    }

    /** Takes over the simulator's descriptor of the pipe's reading end. */
    void connect(int descriptor, OutputStream stream) {
        kernel.onClose(() -> Native.call(Sys.CLOSE, descriptor));
        Native.call(Sys.FCNTL, descriptor, F_SETFL, O_NONBLOCK);
        pipe = descriptor;
        target = stream;
    }

    void noteCall(Call call) {
        if (++calls == MAX_CALLS) drain();
        if (call.sys() == Sys.WRITE || call.sys() == Sys.WRITEV) expectsData |= call.intArgument(0) <= Init.STDERR;
    }

    /** The clock is about to jump to the time. */
    void drainBefore(long time) {
        if (expectsData || time - drainedAt >= MAX_NANOS) drain();
    }

    void drain() {
        expectsData = false;
        calls = 0;
        drainedAt = kernel.now();
        if (pipe >= 0) Unchecked.run(this::copyToTarget);
    }

    private void copyToTarget() throws IOException {
        while (true) {
            int count = (int) Native.call(Sys.READ, pipe, address, PIPE_BYTES);
            if (count <= 0) return;
            byte[] data = new byte[count];
            buffer.get(0, data);
            kernel.trace().note("output", data, 0, count);
            target.write(data);
            target.flush();
            expectsData = true; // the writer may have been blocked
        }
    }
}
