package simulation.checkpoint;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.commons.lang3.math.NumberUtils;
import simulation.kernel.CallHandler;
import simulation.kernel.Kernel;
import simulation.kernel.Key;
import simulation.kernel.NotRestorable;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import simulation.kernel.ThreadReport;
import simulation.machine.Sandbox;
import trace.MemoryMapping;
import trace.ThreadStatus;

/** Finds the state of processes and threads that a checkpoint does not hold. */
final class Obstacles {
    /** PR_SET_PDEATHSIG and PR_SET_CHILD_SUBREAPER. */
    private static final Set<Integer> UNSAVED_OPTIONS = Set.of(1, 36);

    private static final List<Sys> UNSAVED_CALLS =
            List.of(Sys.ALARM, Sys.SETITIMER, Sys.TIMER_CREATE, Sys.SEMCTL, Sys.SEMOP, Sys.SEMTIMEDOP);
    private static final long SIGCHLD_BIT = 1 << 16;
    private static final String FILTERS = "Seccomp_filters";
    private static final Key<Sys> UNSAVED_CALL = new Key<>();

    private Obstacles() {}

    /** These calls are emulated anyway, so watching them does not change the run. */
    static void watch(Kernel kernel) {
        CallHandler note = call -> call.process().set(UNSAVED_CALL, call.sys());
        for (Sys sys : UNSAVED_CALLS) kernel.handleFirst(sys, note);
        kernel.handleFirst(Sys.PRCTL, call -> {
            if (UNSAVED_OPTIONS.contains(call.intArgument(0))) note.handle(call);
        });
    }

    static void requireNone(Kernel kernel, SimThread caller) throws IOException {
        for (SimProcess process : kernel.processes()) check(kernel, process);
        requireNoSharing(kernel);
        for (SimThread thread : CheckpointCall.busyThreads(kernel))
            require(thread == caller, thread + " " + ThreadReport.state(thread));
        for (String name :
                kernel.get(Sandbox.class).outerPath(Sandbox.PROCESSES).toFile().list()) {
            int id = NumberUtils.toInt(name);
            require(id <= kernel.init().pid() || kernel.process(id) != null, "process " + id + " is a zombie");
        }
    }

    /** Each mapping without a path is restored on its own. */
    private static void requireNoSharing(Kernel kernel) throws IOException {
        Set<String> inodes = new HashSet<>();
        for (SimProcess process : kernel.processes())
            for (MemoryMapping mapping : Mappings.of(process))
                if (Mappings.isSharedWithoutPath(mapping))
                    require(inodes.add(mapping.fileKey()), process + " has the shared memory " + mapping.name());
    }

    private static void check(Kernel kernel, SimProcess process) throws IOException {
        boolean isCommand = process == kernel.processes().getFirst();
        require(process.node() == kernel.defaultNode(), process + " is still running");
        require(isCommand || process.parent() != kernel.init(), process + " has lost its parent");
        require(!process.isPaused(), process + " is paused");
        require(process.threads().getFirst().tid() == process.pid(), process + " has lost its first thread");
        require(process.get(UNSAVED_CALL) == null, process + " has called " + process.get(UNSAVED_CALL));
        String ownFilters = ThreadStatus.of(kernel.init().outerPid()).field(FILTERS);
        for (SimThread thread : process.threads()) {
            ThreadStatus status = ThreadStatus.of(thread.outerTid());
            long withoutEffect = SIGCHLD_BIT & ~status.signals("SigCgt") & ~status.signals("SigBlk");
            long pending = status.signals("SigPnd") | status.signals("ShdPnd");
            require((pending & ~withoutEffect) == 0, thread + " has a pending signal");
            require(Objects.equals(ownFilters, status.field(FILTERS)), thread + " has a seccomp filter");
        }
    }

    private static void require(boolean isRestorable, String obstacle) {
        if (!isRestorable) throw new NotRestorable(obstacle);
    }
}
