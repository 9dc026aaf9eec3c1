package trace;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import kit.Unchecked;

/**
 * Stops a spinning thread at the same point of its loop in every run. An interrupt arrives at any instruction, and what
 * the thread does next may depend on which. A loop that only waits repeats its states, so the thread is stepped to the
 * least of them.
 */
final class SpinLoop {
    /** These instructions must cover two turns of the loop. */
    private static final int OBSERVED_STEPS = 8_000;
    /** An interpreter keeps its variables on the stack. */
    private static final int STACK_BYTES = 256;

    private final Ptrace ptrace;
    private final Tracee thread;
    private Ptrace.Status status;

    SpinLoop(Ptrace ptrace, Tracee thread) {
        this.ptrace = ptrace;
        this.thread = thread;
    }

    /** The thread must be running. The next wait for it gets this stop, or any other that has come first. */
    void interrupt() throws IOException {
        ptrace.stopAgain(thread.id());
        status = ptrace.awaitQuietly(thread.id());
        if (status.event() == Ptrace.EVENT_STOP && stepToLeastState()) {
            ptrace.stopAgain(thread.id());
            ptrace.resume(thread.id(), 0);
        } else {
            ptrace.keep(status);
        }
    }

    /** Returns false at a stop that is no step. A thread that computes ends up anywhere. */
    private boolean stepToLeastState() throws IOException {
        Set<ByteBuffer> seen = new HashSet<>();
        NavigableSet<ByteBuffer> repeated = new TreeSet<>();
        for (int i = 0; i < OBSERVED_STEPS; i++) {
            if (!step()) return false;
            ByteBuffer state = state();
            if (!seen.add(state)) repeated.add(state);
        }
        if (repeated.isEmpty()) return true;
        for (int i = 0; i < OBSERVED_STEPS && !state().equals(repeated.first()); i++) if (!step()) return false;
        return true;
    }

    private boolean step() {
        ptrace.step(thread.id());
        status = ptrace.awaitQuietly(thread.id());
        if (status.hasEnded() || status.event() != 0 || status.signal() != Ptrace.SIGTRAP) return false;
        int cause = ptrace.trapCause(thread.id());
        return cause == Ptrace.BY_STEP || cause == Ptrace.BY_STEP_OVER_CALL;
    }

    /** The general registers, and the top of the stack if that much can be read. */
    private ByteBuffer state() throws IOException {
        byte[] registers = ptrace.registerSet(thread.id(), SavedRegisters.NT_PRSTATUS);
        byte[] stack = Unchecked.orElse(
                new byte[0],
                () -> thread.program()
                        .memory()
                        .read(thread.get(Register.RSP), STACK_BYTES)
                        .array());
        return ByteBuffer.wrap(Bytes.concat(registers, stack));
    }
}
