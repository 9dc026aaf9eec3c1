package simulation.time;

import java.util.Arrays;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.Memory;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import simulation.signal.Signals;
import trace.Register;

/** Makes rdtsc and rdtscp fault, and emulates them. The counter runs at 1 GHz with the monotonic clock. */
final class TimestampCounter implements Lifecycle {
    private static final int PR_GET_TSC = 25;
    private static final int PR_SET_TSC = 26;
    private static final int PR_TSC_ENABLE = 1;
    private static final int PR_TSC_SIGSEGV = 2;
    /** AWS-LC draws its entropy from the jitter between two reads, and aborts if there is none. */
    private static final int MAX_JITTER_NANOS = 1024;

    private static final byte[] RDTSC = {0x0f, 0x31};
    private static final byte[] RDTSCP = {0x0f, 0x01, (byte) 0xf9};

    private final Kernel kernel;
    private final Clocks clocks;
    private final ClockReads reads;

    TimestampCounter(Kernel kernel, Clocks clocks, ClockReads reads) {
        this.kernel = kernel;
        this.clocks = clocks;
        this.reads = reads;
    }

    void install() {
        kernel.add(this);
        kernel.handle(Sys.PRCTL, TimestampCounter::keepFaulting);
        Signals.of(kernel).emulateInstructions(this::emulate);
    }

    @Override
    public void initStarted(SimThread init) {
        long result = init.inject(Sys.PRCTL, PR_SET_TSC, PR_TSC_SIGSEGV);
        if (result < 0) kernel.refuse("this kernel cannot trap rdtsc: " + Errno.name((int) -result));
    }

    private static void keepFaulting(Call call) {
        if (call.intArgument(0) == PR_GET_TSC) {
            call.memory().writeInt(call.argument(1), PR_TSC_ENABLE);
            call.answer(0);
        } else if (call.intArgument(0) == PR_SET_TSC) {
            if (call.intArgument(1) == PR_TSC_ENABLE) call.answer(0);
            else call.refuse("disabling rdtsc");
        }
    }

    private boolean emulate(SimThread thread) {
        long address = thread.tracee().get(Register.RIP);
        int length = lengthOfRead(thread.memory(), address);
        if (length == 0) return false;
        kernel.clock().advance(thread.node().random("rdtsc").nextInt(MAX_JITTER_NANOS));
        long counter = clocks.monotonic.read();
        thread.tracee().set(Register.RAX, Integer.toUnsignedLong((int) counter));
        thread.tracee().set(Register.RDX, counter >>> Integer.SIZE);
        if (length == RDTSCP.length) thread.tracee().set(Register.RCX, 0); // the number of the CPU
        thread.tracee().set(Register.RIP, address + length);
        reads.noteTrappedRead(thread);
        return true;
    }

    /** Returns 0 for any other instruction, and after a jump to a bad address. */
    private static int lengthOfRead(Memory memory, long address) {
        try {
            byte[] code = memory.readBytes(address, RDTSCP.length);
            if (Arrays.equals(code, RDTSCP)) return RDTSCP.length;
            return Arrays.equals(code, 0, RDTSC.length, RDTSC, 0, RDTSC.length) ? RDTSC.length : 0;
        } catch (ErrnoException _) {
            return 0;
        }
    }
}
