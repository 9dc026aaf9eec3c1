package simulation.signal;

import java.util.EnumSet;
import java.util.Set;
import simulation.kernel.Call;
import simulation.kernel.Kernel;
import simulation.kernel.Key;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** Stops and continues processes. Only the scheduler knows of a pause; Linux never performs one. */
final class JobControl {
    /**
     * The calls that a pause interrupts, even without a handler; see signal(7). A transfer then returns a short count,
     * fails with EINTR if it has a timeout, or else restarts.
     */
    private static final Set<Sys> ENDED_BY_PAUSE = EnumSet.of(
            Sys.EPOLL_WAIT,
            Sys.EPOLL_PWAIT,
            Sys.EPOLL_PWAIT2,
            Sys.RT_SIGTIMEDWAIT,
            Sys.SEMOP,
            Sys.SEMTIMEDOP,
            Sys.READ,
            Sys.READV,
            Sys.WRITE,
            Sys.WRITEV,
            Sys.SENDFILE,
            Sys.CONNECT,
            Sys.ACCEPT,
            Sys.ACCEPT4,
            Sys.SENDTO,
            Sys.SENDMSG,
            Sys.SENDMMSG,
            Sys.RECVFROM,
            Sys.RECVMSG,
            Sys.RECVMMSG);

    private static final Key<Call> PAUSED_CALL = new Key<>();

    private final Kernel kernel;
    private final Signals signals;

    JobControl(Kernel kernel, Signals signals) {
        this.kernel = kernel;
        this.signals = signals;
    }

    void pause(SimProcess process, int signal) {
        if (process.isPaused()) return;
        process.pause();
        for (SimThread thread : process.threads()) {
            if (thread.waiting() == null
                    || !ENDED_BY_PAUSE.contains(thread.call().sys())) continue;
            thread.set(PAUSED_CALL, thread.call());
            thread.interrupt();
        }
        process.reportStop(signal);
        notifyParent(process, SignalInfo.CLD_STOPPED, signal);
    }

    boolean interrupts(SimThread thread) {
        return thread.get(PAUSED_CALL) == thread.call();
    }

    /** Takes the signal's action and returns true, if that action is to stop. An orphaned group ignores it. */
    boolean stopByDefault(SimThread thread, int signal) {
        if (!Signal.isIn(signal, Signal.STOPPING_BY_DEFAULT)
                || !SignalStatus.of(thread).stopsAt(signal)) return false;
        if (!isOrphaned(thread.process().group())) pause(thread.process(), signal);
        return true;
    }

    private boolean isOrphaned(int group) {
        return kernel.processes().stream()
                .filter(member -> member.group() == group && member.parent().group() != group)
                .noneMatch(member -> member.parent().session() == member.session());
    }

    /** A real SIGCONT is needed only if the program can see it, or to discard pending stop signals. */
    void resume(SimProcess process, SignalInfo info) {
        SignalStatus status = SignalStatus.of(process);
        if (Signal.isIn(Signal.CONT, status.caught() | status.blocked()) || hasPendingStop(process))
            signals.queue(process, info);
        if (process.isPaused()) {
            process.resume();
            process.reportContinue();
            notifyParent(process, SignalInfo.CLD_CONTINUED, Signal.CONT);
        }
        signals.router.route(process);
    }

    private static boolean hasPendingStop(SimProcess process) {
        return process.threads().stream()
                .anyMatch(thread -> (SignalStatus.of(thread).pending() & Signal.STOPPING_BY_DEFAULT) != 0);
    }

    private void notifyParent(SimProcess child, int code, int signal) {
        if (SignalActions.wantsChildStops(child.parent()))
            signals.send(child.parent(), SignalInfo.fromChild(child, signals.uid(), code, signal));
    }
}
