package simulation.threads;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import kit.Unchecked;
import probe.ProbeService;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimThread;
import simulation.machine.Cpus;
import trace.ProcessMemory;
import trace.Program;
import trace.Register;
import trace.TraceListener;
import trace.Tracee;

/**
 * Lets Go's background sweeper give way. With several CPUs it spins without a system call until the other threads have
 * swept their spans, so a trap in that loop suspends it briefly.
 */
final class GoSweeper implements Lifecycle, TraceListener {
    private static final String CALLED_IN_LOOP = "runtime.freeSomeWbufs";
    private static final long SUSPENSION_NANOS = Duration.ofMillis(1).toNanos();
    private static final byte BREAKPOINT = (byte) 0xcc;

    private final Kernel kernel;
    private final Map<Program, Trap> traps = new HashMap<>();
    /** A signal came before their first instruction. With another suspension, the next signal would do so, too. */
    private final Set<Tracee> interrupted = new HashSet<>();

    private record Trap(long address, byte original) {}

    GoSweeper(Kernel kernel) {
        this.kernel = kernel;
    }

    @Override
    public void programLoaded(SimThread thread) throws IOException {
        if (Cpus.count(thread.node()) == 1) return;
        Program program = thread.process().program();
        OptionalLong found = kernel.get(ProbeService.class).addressOf(program, CALLED_IN_LOOP);
        if (found.isEmpty()) return;
        long address = found.orElseThrow();
        traps.put(program, new Trap(address, program.memory().read(address, 1).get()));
        program.memory().write(address, BREAKPOINT);
    }

    @Override
    public void programEnded(Program program) {
        traps.remove(program);
    }

    @Override
    public boolean trapped(Tracee thread) throws IOException {
        Trap trap = traps.get(thread.program());
        if (trap == null || thread.get(Register.RIP) - 1 != trap.address()) return false;
        ProcessMemory memory = thread.program().memory();
        memory.write(trap.address(), trap.original());
        thread.set(Register.RIP, trap.address());
        if (!interrupted.remove(thread)) Holds.suspend(thread, kernel.clock(), SUSPENSION_NANOS);
        thread.step(() -> {
            if (thread.get(Register.RIP) == trap.address()) interrupted.add(thread);
            Unchecked.quietly(() -> memory.write(trap.address(), BREAKPOINT)); // the process may have ended
        });
        return true;
    }
}
