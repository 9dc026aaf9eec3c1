package simulation.checkpoint;

import java.io.IOException;
import java.nio.ByteBuffer;
import simulation.kernel.DrivenThread;
import simulation.kernel.Memory;
import simulation.kernel.Sys;
import trace.SavedRegisters;

/** A waiting thread. Once restored, it makes its call again. */
final class SavedThread {
    private static final int PR_SET_NAME = 15;
    private static final int PR_GET_NAME = 16;
    private static final int PR_GET_TID_ADDRESS = 40;
    private static final int NAME_BYTES = 16;
    private static final int ROBUST_HEAD_BYTES = 24;
    private static final int SIGNAL_STACK_BYTES = 24;

    final int id;

    /** The word that Linux clears when the thread ends. */
    final long tidAddress;

    private final SavedRegisters registers;
    private final long signalMask;
    private final long robustList;
    private final ByteBuffer name;
    private final ByteBuffer signalStack;

    SavedThread(DrivenThread thread) throws IOException {
        id = thread.thread().tid();
        registers = thread.saveRegisters();
        signalMask = thread.thread().signalMask();
        tidAddress = thread.query(Sys.PRCTL, Long.BYTES, into -> new long[] {PR_GET_TID_ADDRESS, into})
                .getLong();
        robustList = thread.query(Sys.GET_ROBUST_LIST, 2 * Long.BYTES, into -> new long[] {0, into, into + Long.BYTES})
                .getLong();
        name = thread.query(Sys.PRCTL, NAME_BYTES, into -> new long[] {PR_GET_NAME, into});
        signalStack = thread.query(Sys.SIGALTSTACK, SIGNAL_STACK_BYTES, into -> new long[] {0, into});
    }

    void restore(DrivenThread thread) throws IOException {
        if (thread.thread().tid() != id) throw new IOException("thread " + id + " has got another id");
        thread.run(Sys.PRCTL, PR_SET_NAME, thread.push(Memory.bytesOf(name)));
        if (robustList != 0) thread.run(Sys.SET_ROBUST_LIST, robustList, ROBUST_HEAD_BYTES);
        if (signalStack.getLong(0) != 0) thread.run(Sys.SIGALTSTACK, thread.push(Memory.bytesOf(signalStack)));
        thread.thread().setSignalMask(signalMask);
        thread.release(registers);
    }
}
