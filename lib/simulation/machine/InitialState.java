package simulation.machine;

import java.io.IOException;
import java.nio.ByteBuffer;
import simulation.kernel.DrivenThread;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.Memory;
import simulation.kernel.SimProcess;
import simulation.kernel.Structs;
import simulation.kernel.Sys;
import trace.RemoteCalls;

/** Resets the settings that the first process of a sandbox has inherited, and would pass on. */
record InitialState(Kernel kernel) implements Lifecycle {
    private static final int CAPABILITY_VERSION = 0x20080522;
    private static final int CAPABILITY_BYTES = 24;
    private static final int FIRST_OTHER_DESCRIPTOR = 3;
    private static final int UMASK = 022;

    // the offsets of the sets for the capabilities from 32 on, and the bit of number 40
    private static final int UPPER_EFFECTIVE = 12;
    private static final int UPPER_PERMITTED = 16;
    private static final int CHECKPOINT_RESTORE = 1 << 8;

    static void apply(RemoteCalls process) throws IOException {
        process.require("close descriptors", Sys.CLOSE_RANGE.number(), FIRST_OTHER_DESCRIPTOR, Integer.MAX_VALUE);
        process.require("set the umask", Sys.UMASK.number(), UMASK);
        for (ResourceLimit limit : ResourceLimit.values()) limit.applyTo(process);
        byte[] header = Structs.ofLongs(CAPABILITY_VERSION);
        ByteBuffer kept = Memory.struct(CAPABILITY_BYTES)
                .putInt(UPPER_EFFECTIVE, CHECKPOINT_RESTORE)
                .putInt(UPPER_PERMITTED, CHECKPOINT_RESTORE);
        process.require("drop capabilities", Sys.CAPSET.number(), header, Memory.bytesOf(kept));
    }

    /** Until the run begins, process 1 may choose the ids of restored threads. No program inherits that right. */
    @Override
    public void commandStarted(SimProcess command) throws IOException {
        DrivenThread init = DrivenThread.init(kernel);
        init.run(Sys.CAPSET, init.pushLongs(CAPABILITY_VERSION), init.push(new byte[CAPABILITY_BYTES]));
    }
}
