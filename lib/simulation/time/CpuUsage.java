package simulation.time;

import java.util.HashMap;
import java.util.Map;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** Answers getrusage and times. All CPU time is user time, and the other counters are 0. */
final class CpuUsage implements Lifecycle {
    private static final int RUSAGE_SELF = 0;
    private static final int RUSAGE_CHILDREN = -1;
    private static final int RUSAGE_THREAD = 1;
    private static final int RUSAGE_BYTES = 144;

    private final Kernel kernel;
    private final Clocks clocks;
    private final ClockReads reads;

    /** The CPU times at a checkpoint, by id. */
    private record Saved(Map<Integer, Long> processes, Map<Integer, Long> threads) {}

    CpuUsage(Kernel kernel, Clocks clocks, ClockReads reads) {
        this.kernel = kernel;
        this.clocks = clocks;
        this.reads = reads;
    }

    void install() {
        kernel.add(this);
        kernel.handle(Sys.GETRUSAGE, this::getUsage);
        kernel.handle(Sys.TIMES, this::getTimes);
        kernel.carry(Saved.class, this::save);
    }

    private Saved save() {
        var saved = new Saved(new HashMap<>(), new HashMap<>());
        for (SimProcess process : kernel.processes()) {
            saved.processes().put(process.pid(), process.get(CpuClock.KEY).used);
            for (SimThread thread : process.threads()) saved.threads().put(thread.tid(), thread.get(CpuClock.KEY).used);
        }
        return saved;
    }

    @Override
    public void commandStarted(SimProcess command) {
        kernel.find(Saved.class).ifPresent(this::restore);
    }

    private void restore(Saved saved) {
        for (SimProcess process : kernel.processes()) {
            process.get(CpuClock.KEY).used = saved.processes().get(process.pid());
            for (SimThread thread : process.threads())
                thread.get(CpuClock.KEY).used = saved.threads().get(thread.tid());
        }
    }

    @Override
    public void initStarted(SimThread init) {
        init.process().set(CpuClock.KEY, new CpuClock(kernel.clock()));
    }

    @Override
    public void processStarted(SimProcess child, SimThread creator) {
        child.set(CpuClock.KEY, new CpuClock(kernel.clock()));
    }

    @Override
    public void threadStarted(SimThread thread, SimThread creator) {
        thread.set(CpuClock.KEY, new CpuClock(kernel.clock()));
    }

    @Override
    public void processEnded(SimProcess process) {
        CpuClock clock = process.get(CpuClock.KEY);
        process.parent().get(CpuClock.KEY).usedByChildren += clock.read() + clock.usedByChildren;
    }

    private void getUsage(Call call) {
        long used = switch (call.intArgument(0)) {
            case RUSAGE_SELF -> call.process().get(CpuClock.KEY).read();
            case RUSAGE_CHILDREN -> call.process().get(CpuClock.KEY).usedByChildren;
            case RUSAGE_THREAD -> call.thread().get(CpuClock.KEY).read();
            default -> throw new ErrnoException(Errno.EINVAL);
        };
        call.memory().write(call.argument(1), new byte[RUSAGE_BYTES]);
        call.memory().writeTimeval(call.argument(1), used);
        reads.noteTrappedRead(call.thread());
        call.answer(0);
    }

    private void getTimes(Call call) {
        CpuClock clock = call.process().get(CpuClock.KEY);
        long ownTicks = clock.read() / Nanos.TICK;
        long childTicks = clock.usedByChildren / Nanos.TICK;
        if (call.argument(0) != 0) call.memory().writeLongs(call.argument(0), ownTicks, 0, childTicks, 0);
        reads.noteTrappedRead(call.thread());
        call.answer(clocks.monotonic.read() / Nanos.TICK);
    }
}
