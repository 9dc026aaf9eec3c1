package simulation.time;

import java.util.function.LongSupplier;
import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Clock;
import simulation.kernel.Errno;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import simulation.kernel.Wait;

/**
 * The short sleep with which Go's sysmon thread polls, and which would be most of all calls. It is prolonged while the
 * runtime is idle: sysmon would only park itself, and the next system call would wake it again.
 */
record SysmonSleep(Clock clock, LongSupplier slack) implements CallHandler {
    /** Sysmon itself backs off to this period, so Go programs cannot rely on a shorter one. */
    static final long MAX_SLACK = 10 * Nanos.MILLISECOND;

    private static final long DURATION = 20 * Nanos.MICROSECOND;
    private static final long MAX_IDLE_TIME = 100 * Nanos.MILLISECOND;
    private static final int FUTEX_WAIT_PRIVATE = 128;

    /** After this time in a call, sysmon has handed a thread's work to another. */
    private static final long HANDOFF_TIME = 4 * MAX_SLACK;

    /** C libraries give epoll_pwait the size of a signal mask here. Go does not. */
    private static final int MASK_SIZE_ARGUMENT = 5;

    static boolean matches(Call nanosleep, long duration) {
        return duration == DURATION && nanosleep.argument(1) == 0;
    }

    void block(Call call) {
        call.block(Wait.of("the end of its sleep")
                .until(clock.deadlineIn(DURATION + slack.getAsLong()))
                .onWake(this)
                .onInterrupt(it -> it.answer(timeIn(it) < DURATION ? -Errno.EINTR : 0)));
    }

    @Override
    public void handle(Call call) {
        if (timeIn(call) < MAX_IDLE_TIME && isRuntimeIdle(call.thread())) block(call);
        else call.answer(0);
    }

    private long timeIn(Call call) {
        return clock.now() - call.startedAt();
    }

    private static boolean isRuntimeIdle(SimThread sysmon) {
        boolean hasPoller = false;
        for (SimThread thread : sysmon.process().threads()) {
            if (thread == sysmon) continue;
            if (thread.waiting() == null || !thread.waiting().isPending()) return false;
            Call call = thread.call();
            if (isPoller(call)) hasPoller = true;
            else if (!isParked(call) && sysmon.call().startedAt() - call.startedAt() < HANDOFF_TIME) return false;
        }
        return hasPoller;
    }

    private static boolean isPoller(Call call) {
        return call.sys() == Sys.EPOLL_PWAIT && call.argument(MASK_SIZE_ARGUMENT) == 0;
    }

    /** The locks and conditions of C libraries wait with other arguments. */
    private static boolean isParked(Call call) {
        return call.sys() == Sys.FUTEX && call.intArgument(1) == FUTEX_WAIT_PRIVATE && call.intArgument(2) == 0;
    }
}
