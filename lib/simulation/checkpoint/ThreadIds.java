package simulation.checkpoint;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import simulation.kernel.DrivenThread;
import simulation.kernel.Kernel;
import simulation.kernel.NotRestorable;
import simulation.kernel.Sys;
import simulation.machine.Sandbox;

/** Lets process 1 read and set the last id that Linux has given to a thread of the sandbox. */
final class ThreadIds implements AutoCloseable {
    private static final int O_RDWR = 2;
    private static final int TEXT_BYTES = 16;

    private final DrivenThread init;
    private final long descriptor;

    ThreadIds(Kernel kernel) {
        init = DrivenThread.init(kernel);
        descriptor = init.thread().inject(Sys.OPEN, init.push(Sandbox.LAST_PID), O_RDWR);
        if (descriptor < 0) throw new NotRestorable("this kernel has no writable " + Sandbox.LAST_PID);
    }

    int next() throws IOException {
        ByteBuffer text = init.query(Sys.PREAD64, TEXT_BYTES, into -> new long[] {descriptor, into, TEXT_BYTES});
        return Integer.parseInt(
                        StandardCharsets.US_ASCII.decode(text).toString().trim())
                + 1;
    }

    void setNext(int id) throws IOException {
        String last = String.valueOf(id - 1);
        init.run(Sys.PWRITE64, descriptor, init.push(last), last.length());
    }

    @Override
    public void close() {
        init.thread().inject(Sys.CLOSE, descriptor);
    }
}
