package simulation.time;

import java.util.function.ToLongBiFunction;
import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Clock;
import simulation.kernel.Errno;
import simulation.kernel.Key;
import simulation.kernel.SimNode;
import simulation.kernel.SimThread;
import simulation.kernel.SwitchListener;
import simulation.kernel.Sys;
import simulation.kernel.Wait;

/**
 * The sleeps with which Go's sysmon thread polls, and which would be most of all calls. They are prolonged while the
 * runtime is idle: sysmon would only park itself, and the next system call would wake it again.
 *
 * @param slack draws a time below the given limit
 */
record SysmonSleep(Clock clock, ToLongBiFunction<SimNode, Long> slack) implements SwitchListener {
    private static final long FIRST_PERIOD = 20 * Nanos.MICROSECOND;
    /** Sysmon itself backs off to this period, so Go programs cannot rely on a shorter one. */
    private static final long LAST_PERIOD = 10 * Nanos.MILLISECOND;

    private static final long MAX_IDLE_TIME = 1000 * Nanos.MILLISECOND;
    /** After this time in a call, sysmon has handed a thread's work to another. */
    private static final long HANDOFF_TIME = 4 * LAST_PERIOD;
    /** An idle runtime is looked at so often, since a thread that is held as it wakes does not run. */
    private static final long IDLE_PERIOD = 5 * LAST_PERIOD;

    private static final int FUTEX_WAIT_PRIVATE = 128;
    /** C libraries give epoll_pwait the size of a signal mask here. Go does not. */
    private static final int MASK_SIZE_ARGUMENT = 5;

    /** Marks a thread that has slept for the first period. */
    private static final Key<Boolean> IS_SYSMON = new Key<>();
    /** The sleep of a process whose runtime was idle, until one of its threads runs. */
    private static final Key<Wait> IDLE_SLEEP = new Key<>();

    static boolean matches(Call nanosleep, long duration) {
        boolean hasBackedOff = duration == LAST_PERIOD && nanosleep.thread().get(IS_SYSMON) != null;
        return (duration == FIRST_PERIOD || hasBackedOff) && nanosleep.argument(1) == 0;
    }

    void block(Call call, long duration) {
        call.thread().set(IS_SYSMON, true);
        long nanos = Math.max(duration, drawPeriod(call.node()));
        call.block(new Sleep(this, duration).waitFor(nanos));
    }

    private long drawPeriod(SimNode node) {
        return FIRST_PERIOD + slack.applyAsLong(node, LAST_PERIOD);
    }

    private record Sleep(SysmonSleep sleeps, long duration) implements CallHandler {
        Wait waitFor(long nanos) {
            return Wait.of("the end of its sleep")
                    .until(sleeps.clock.deadlineIn(nanos))
                    .onWake(this)
                    .onInterrupt(call -> call.answer(timeIn(call) < duration ? -Errno.EINTR : 0));
        }

        private long timeIn(Call call) {
            return sleeps.clock.now() - call.startedAt();
        }

        @Override
        public void handle(Call call) {
            if (timeIn(call) >= MAX_IDLE_TIME || !isRuntimeIdle(call.thread())) {
                call.answer(0);
                return;
            }
            Wait idle = waitFor(IDLE_PERIOD);
            call.process().set(IDLE_SLEEP, idle);
            call.block(idle);
        }
    }

    @Override
    public void resuming(SimThread thread) {
        Wait idle = thread.process().get(IDLE_SLEEP);
        if (idle == null) return;
        thread.process().set(IDLE_SLEEP, null);
        if (idle.isPending()) clock.after(drawPeriod(thread.node()), idle::wake);
    }

    /** Beside a poller there is a free CPU, so a thread that is held in its own code keeps no other work waiting. */
    private static boolean isRuntimeIdle(SimThread sysmon) {
        boolean hasPoller = false;
        for (SimThread thread : sysmon.process().threads()) {
            if (thread == sysmon || (thread.isHeld() && thread.call() == null)) continue;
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
