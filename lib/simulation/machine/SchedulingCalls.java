package simulation.machine;

import java.util.Objects;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Kernel;
import simulation.kernel.Key;
import simulation.kernel.Lifecycle;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** Affinity and priority. Programs always run on CPU 0, and their nice values have no effect. */
record SchedulingCalls(Kernel kernel) implements Lifecycle {
    private static final Key<Integer> NICE = new Key<>();
    private static final int PRIO_PROCESS = 0;
    private static final int MAX_NICE = 19;
    /** The system call getpriority returns this minus the nice value. */
    private static final int NICE_BASE = 20;

    void install() {
        kernel.add(this);
        kernel.add(new Cpus());
        kernel.handle(Sys.GETCPU, SchedulingCalls::getCpu);
        kernel.handle(Sys.SCHED_GETAFFINITY, this::getAffinity);
        kernel.handle(Sys.SCHED_SETAFFINITY, this::setAffinity);
        kernel.handle(Sys.GETPRIORITY, this::getPriority);
        kernel.handle(Sys.SETPRIORITY, this::setPriority);
    }

    @Override
    public void threadStarted(SimThread thread, SimThread creator) {
        thread.set(NICE, nice(creator));
    }

    private static int nice(SimThread thread) {
        return Objects.requireNonNullElse(thread.get(NICE), 0);
    }

    private static void getCpu(Call call) {
        if (call.argument(0) != 0) call.memory().writeInt(call.argument(0), 0);
        if (call.argument(1) != 0) call.memory().writeInt(call.argument(1), 0);
        call.answer(0);
    }

    private void getAffinity(Call call) {
        if (call.intArgument(1) == 0 || call.intArgument(1) % Long.BYTES != 0) throw new ErrnoException(Errno.EINVAL);
        requireThread(call, call.intArgument(0));
        call.memory().writeLong(call.argument(2), Cpus.mask(call.node()));
        call.answer(Long.BYTES);
    }

    private void setAffinity(Call call) {
        int mask = call.intArgument(1) == 0 ? 0 : call.memory().readBytes(call.argument(2), 1)[0];
        requireThread(call, call.intArgument(0));
        call.answer((mask & Cpus.mask(call.node())) == 0 ? -Errno.EINVAL : 0);
    }

    private void getPriority(Call call) {
        call.answer(NICE_BASE - nice(priorityTarget(call)));
    }

    private void setPriority(Call call) {
        SimThread thread = priorityTarget(call);
        if (call.intArgument(2) < nice(thread)) throw new ErrnoException(Errno.EACCES);
        thread.set(NICE, Math.min(call.intArgument(2), MAX_NICE));
        call.answer(0);
    }

    /** The caller stands for a process group or a user, once Linux has checked the arguments. */
    private SimThread priorityTarget(Call call) {
        if (call.intArgument(0) == PRIO_PROCESS) return requireThread(call, call.intArgument(1));
        long checked = call.inject(Sys.GETPRIORITY, call.argument(0), call.argument(1));
        if (checked < 0) throw new ErrnoException((int) -checked);
        return call.thread();
    }

    private SimThread requireThread(Call call, int tid) {
        SimThread thread = tid == 0 ? call.thread() : kernel.thread(tid);
        if (thread == null) throw new ErrnoException(Errno.ESRCH);
        return thread;
    }
}
