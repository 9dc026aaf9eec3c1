package simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.Unchecked;
import trace.Program;
import trace.ThreadStatus;

/** A simulated process, from its fork to its end. Ids are those inside the simulation, unless they are called outer. */
public final class SimProcess extends Attachments {
    /** The wait status of a process that was continued. */
    public static final int CONTINUED = 0xffff;

    private static final int STOPPED = 0x7f;
    private static final int SIGSTOP = 19;

    private final Kernel kernel;
    private final int pid;
    private final int outerPid;
    private final CloneRequest origin;
    private final Memory memory;
    private final WaitQueue ended = new WaitQueue();
    private final WaitQueue childChanges = new WaitQueue();
    private int pidfd = -1;
    private boolean isPaused;
    private boolean hasEnded;
    private int status;
    private int unreportedStatus;

    final List<SimThread> threads = new ArrayList<>();
    /** The thread whose id is that of the process. Linux keeps it until the process ends. */
    SimThread leader;

    SimProcess parent;
    SimNode node;
    StartStack stack = StartStack.OF_INIT;
    Scratch scratch = new Scratch();
    /** The thread that waits in vfork for this process, or null. */
    SimThread vforkParent;

    SimProcess(Kernel kernel, int pid, int outerPid, CloneRequest origin) {
        this.kernel = kernel;
        this.pid = pid;
        this.outerPid = outerPid;
        this.origin = origin;
        memory = new Memory(this, kernel.transfer);
        node = kernel.defaultNode();
    }

    public int pid() {
        return pid;
    }

    public int outerPid() {
        return outerPid;
    }

    public SimNode node() {
        return node;
    }

    /** Null only for init. */
    public SimProcess parent() {
        return parent;
    }

    /** The children that have not ended. */
    public List<SimProcess> children() {
        return kernel.processes().stream().filter(it -> it.parent == this).toList();
    }

    /** The threads that have not ended, the oldest first. */
    public List<SimThread> threads() {
        return List.copyOf(threads);
    }

    public Memory memory() {
        return memory;
    }

    public Program program() {
        return leader.tracee().program();
    }

    public String name() {
        String first = arguments().isEmpty() ? "" : arguments().getFirst();
        return first.substring(first.lastIndexOf('/') + 1);
    }

    public List<String> arguments() {
        return stack.arguments();
    }

    /** The value at the latest exec. */
    public Optional<String> variable(String name) {
        return stack.variable(name);
    }

    /** A value of the auxiliary vector, or 0. */
    public long auxiliary(int type) {
        long address = auxiliaryAddress(type);
        return address == 0 ? 0 : memory.readLong(address);
    }

    public long auxiliaryAddress(int type) {
        return stack.auxiliary().getOrDefault(type, 0L);
    }

    public long cloneFlags() {
        return origin.flags();
    }

    public int group() {
        return Unchecked.get(() -> ThreadStatus.of(outerPid)).innerGroup();
    }

    public int session() {
        return Unchecked.get(() -> ThreadStatus.of(outerPid)).innerSession();
    }

    /** A descriptor of the simulator, which is closed when the process ends. */
    public int pidfd() {
        if (pidfd < 0 && !hasEnded) pidfd = (int) Native.call(Sys.PIDFD_OPEN, outerPid);
        return pidfd;
    }

    /** Returns a duplicate of the descriptor in the simulator, which the caller closes, or a negative errno. */
    public int borrow(int descriptor) {
        return (int) Native.call(Sys.PIDFD_GETFD, pidfd(), descriptor);
    }

    /** Its threads are no longer scheduled. Linux does not know of that. */
    public void pause() {
        isPaused = true;
        threads.forEach(SimThread::updateReadiness);
    }

    public void resume() {
        isPaused = false;
        threads.forEach(SimThread::updateReadiness);
    }

    /** Leaves it stopped and untraced, for a debugger. The run cannot go on, and its end still kills the process. */
    public void detach() {
        pause();
        Native.call(Sys.KILL, outerPid, SIGSTOP);
        for (SimThread thread : threads) if (thread != leader) thread.control.detach();
        leader.control.detach();
    }

    public boolean isPaused() {
        return isPaused;
    }

    /** Lets a wait call of the parent report that the signal has stopped this process. */
    public void reportStop(int signal) {
        unreportedStatus = (signal << Byte.SIZE) | STOPPED;
        parent.childChanges.wakeAll();
    }

    public void reportContinue() {
        unreportedStatus = CONTINUED;
        parent.childChanges.wakeAll();
    }

    /** The wait status of a stop or continuation that the parent has not collected, or 0. */
    public int unreportedStatus() {
        return unreportedStatus;
    }

    public void markReported() {
        unreportedStatus = 0;
    }

    /** The queue is woken when a child may have ended, stopped or continued. */
    public WaitQueue childChanges() {
        return childChanges;
    }

    public WaitQueue ended() {
        return ended;
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    /** The wait status, once it has ended. */
    public int status() {
        return status;
    }

    public boolean wasKilled() {
        return hasEnded && status == ProcessTree.SIGKILL;
    }

    void markEnded(int waitStatus) {
        hasEnded = true;
        status = waitStatus;
        if (pidfd >= 0) Native.call(Sys.CLOSE, pidfd);
        pidfd = -1;
    }

    @Override
    public String toString() {
        return name() + " (process " + pid + (node.name().isEmpty() ? "" : ", node " + node) + ")";
    }
}
