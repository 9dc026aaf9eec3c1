package simulation.process;

import java.util.Optional;
import simulation.kernel.Call;
import simulation.kernel.Kernel;
import simulation.kernel.SimProcess;
import simulation.kernel.Sys;
import simulation.kernel.Wait;
import simulation.signal.Signal;
import simulation.signal.SignalInfo;

/** Emulates wait4 and waitid. Linux reports ended children, and the simulator stopped and continued ones. */
final class WaitCalls {
    private static final int WNOHANG = 1;
    private static final int WSTOPPED = 2;
    private static final int WCONTINUED = 8;
    private static final int WNOWAIT = 0x1000000;
    private static final int P_ALL = 0;
    private static final int P_PID = 1;
    private static final int P_PGID = 2;

    /** The start of a siginfo_t, up to the status. Linux leaves the rest as it is. */
    private static final int WRITTEN_INFO_BYTES = 28;

    private static final int RUSAGE_BYTES = 144;

    private WaitCalls() {}

    static void install(Kernel kernel) {
        kernel.handle(Sys.WAIT4, WaitCalls::wait4);
        kernel.handle(Sys.WAITID, WaitCalls::waitid);
    }

    private static void wait4(Call call) {
        int pid = call.intArgument(0);
        long status = call.argument(1);
        int options = call.intArgument(2);
        int type = pid > 0 ? P_PID : pid == -1 ? P_ALL : P_PGID;
        if (call.runAs(Sys.WAIT4, pid, status, options | WNOHANG, 0) == 0) {
            Optional<SimProcess> child = changedChild(call.process(), type, Math.abs(pid), options);
            if (child.isEmpty()) {
                await(call, type, pid, options);
                return;
            }
            if (status != 0) call.memory().writeInt(status, child.get().unreportedStatus());
            child.get().markReported();
            call.answer(child.get().pid());
        }
        if (call.result() > 0) clearUsage(call, call.argument(3));
    }

    private static void waitid(Call call) {
        int type = call.intArgument(0);
        int id = call.intArgument(1);
        long info = call.argument(2) != 0 ? call.argument(2) : call.thread().push(new byte[SignalInfo.BYTES]);
        int options = call.intArgument(3);
        if (call.runAs(Sys.WAITID, type, id, info, options | WNOHANG, 0) < 0) return;
        if (call.memory().readInt(info + SignalInfo.PID) == 0) {
            Optional<SimProcess> child = changedChild(call.process(), type, id, options);
            if (child.isEmpty()) {
                await(call, type, id, options);
                return;
            }
            SignalInfo change = infoOf(child.get(), (int) call.inject(Sys.GETUID));
            call.memory().write(info, change.bytes(), 0, WRITTEN_INFO_BYTES);
            if ((options & WNOWAIT) == 0) child.get().markReported();
        }
        clearUsage(call, call.argument(4));
    }

    private static SignalInfo infoOf(SimProcess child, int user) {
        return child.unreportedStatus() == SimProcess.CONTINUED
                ? SignalInfo.fromChild(child, user, SignalInfo.CLD_CONTINUED, Signal.CONT)
                : SignalInfo.fromChild(child, user, SignalInfo.CLD_STOPPED, child.unreportedStatus() >> Byte.SIZE);
    }

    /** The real use of resources differs between runs. */
    private static void clearUsage(Call call, long address) {
        if (address != 0) call.memory().write(address, new byte[RUSAGE_BYTES]);
    }

    private static void await(Call call, int type, int id, int options) {
        if ((options & WNOHANG) == 0)
            call.block(Wait.of(type == P_PID ? "process " + id : "a child process")
                    .on(call.process().childChanges()));
    }

    private static Optional<SimProcess> changedChild(SimProcess parent, int type, int id, int options) {
        if ((options & (WSTOPPED | WCONTINUED)) == 0) return Optional.empty();
        return parent.children().stream()
                .filter(child -> isWanted(child.unreportedStatus(), options) && isSelected(child, type, id))
                .findFirst();
    }

    private static boolean isWanted(int status, int options) {
        return status != 0 && (options & (status == SimProcess.CONTINUED ? WCONTINUED : WSTOPPED)) != 0;
    }

    private static boolean isSelected(SimProcess child, int type, int id) {
        return switch (type) {
            case P_ALL -> true;
            case P_PID -> child.pid() == id;
            case P_PGID -> child.group() == (id == 0 ? child.parent().group() : id);
            default -> false;
        };
    }
}
