package simulation.machine;

import java.util.HashMap;
import java.util.Map;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;

/** The virtual times that files and /proc show. As in real time, a node's clock skew does not affect them. */
final class MachineClock implements Lifecycle {
    static final long SECOND = 1_000_000_000;
    /** The unit of the times in /proc. */
    static final long TICK = SECOND / 100;

    private static final int REALTIME = 0;
    private static final int PROCESS_CPUTIME = 2;
    private static final int BOOTTIME = 7;

    private final Kernel kernel;
    /** The uptime at the start of each process, which a zombie still shows. */
    private final Map<Integer, Long> starts = new HashMap<>();

    private record Saved(Map<Integer, Long> starts) {}

    MachineClock(Kernel kernel) {
        this.kernel = kernel;
        kernel.carry(Saved.class, () -> new Saved(Map.copyOf(starts)));
    }

    @Override
    public void commandStarted(SimProcess command) {
        kernel.find(Saved.class).ifPresent(saved -> starts.putAll(saved.starts()));
    }

    @Override
    public void processStarted(SimProcess child, SimThread creator) {
        starts.put(child.pid(), uptime());
    }

    long timeOfDay() {
        return kernel.clocks().read(kernel.init(), REALTIME);
    }

    long uptime() {
        return kernel.clocks().read(kernel.init(), BOOTTIME);
    }

    long bootTime() {
        return timeOfDay() - uptime();
    }

    long uptimeAtStart(int pid) {
        return starts.getOrDefault(pid, 0L);
    }

    long cpuTime(int pid) {
        SimProcess process = kernel.process(pid);
        return process == null ? 0 : kernel.clocks().read(process, PROCESS_CPUTIME);
    }
}
