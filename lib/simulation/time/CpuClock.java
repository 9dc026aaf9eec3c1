package simulation.time;

import simulation.kernel.Clock;
import simulation.kernel.Key;
import simulation.kernel.SimThread;

/** The CPU time of a thread or a process: the virtual time of its calls and of its loops on the clock. */
final class CpuClock extends ProgramClock {
    /** Each thread and each process has one. */
    static final Key<CpuClock> KEY = new Key<>();

    private final Clock virtual;
    long used;
    /** The CPU time of a process's ended descendants. */
    long usedByChildren;

    CpuClock(Clock virtual) {
        this.virtual = virtual;
    }

    static void charge(SimThread thread, long nanos) {
        thread.get(KEY).used += nanos;
        thread.process().get(KEY).used += nanos;
    }

    @Override
    long read() {
        return used;
    }

    /** Like Linux, it checks at most once in a tick. */
    @Override
    long deadline(long reading) {
        if (reading == Clock.NEVER) return Clock.NEVER;
        return reading <= used ? virtual.now() : virtual.deadlineIn(Math.max(reading - used, Nanos.TICK));
    }
}
