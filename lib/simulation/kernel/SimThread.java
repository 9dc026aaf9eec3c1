package simulation.kernel;

import java.nio.file.Path;
import kit.TextFile;
import kit.Unchecked;
import kit.os.OperatingSystem;
import trace.ScheduledThread;
import trace.Tracee;

/** A simulated thread. It is stopped whenever a handler, a timer or a listener runs. */
public final class SimThread extends Attachments {
    private final Kernel kernel;
    private final SimProcess process;
    private final CloneRequest origin;
    private int holds;

    final ScheduledThread control;
    int tid;
    long calls;
    boolean hasEnded;
    boolean mayBeInterrupted;
    Call call;
    /** The signal that it takes when it next runs, or 0. */
    int signal;
    /** Its place in {@link ReadyThreads}, or -1. */
    int readyIndex = -1;

    SimThread(Kernel kernel, SimProcess process, ScheduledThread control, int tid, CloneRequest origin) {
        this.kernel = kernel;
        this.process = process;
        this.control = control;
        this.tid = tid;
        this.origin = origin;
    }

    /** Its id inside the simulation. An exec changes it to that of the process. */
    public int tid() {
        return tid;
    }

    public int outerTid() {
        return tracee().id();
    }

    /** The name that the program has given it, or else that of the program. */
    public String readName() {
        Path file = OperatingSystem.here().folder(outerTid()).resolve("comm");
        return Unchecked.orElse("", () -> TextFile.of(file)).strip();
    }

    public SimProcess process() {
        return process;
    }

    public SimNode node() {
        return process.node();
    }

    public Memory memory() {
        return process.memory();
    }

    public Tracee tracee() {
        return control.tracee();
    }

    public CloneRequest origin() {
        return origin;
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    /** The number of its emulated calls so far. */
    public long calls() {
        return calls;
    }

    /** The call that it is in, or null. */
    public Call call() {
        return call;
    }

    /** The wait of its call until the continuation runs, or null. */
    public Wait waiting() {
        return call == null ? null : call.waiting();
    }

    /** Makes it run a call that cannot block. If it was about to take a signal, that is discarded. */
    public long inject(Sys injected, long... arguments) {
        return hasEnded ? -Errno.ESRCH : control.call().inject(injected.number(), arguments);
    }

    /** Copies the bytes into its process, and returns their address. They stay until that process runs again. */
    public long push(byte[] bytes) {
        return process.scratch.push(this, bytes);
    }

    public long signalMask() {
        return control.signalMask();
    }

    public void setSignalMask(long mask) {
        control.setSignalMask(mask);
    }

    /** The signal that it is about to take, or 0. */
    public int dueSignal() {
        return signal;
    }

    /** The siginfo of the signal that it is about to take. */
    public byte[] signalInfo() {
        return control.signalInfo();
    }

    public void setSignalInfo(byte[] info) {
        control.setSignalInfo(info);
    }

    /** If it waits, {@link SignalPolicy#interrupts} is asked when it is next scheduled. */
    public void interrupt() {
        Wait wait = waiting();
        mayBeInterrupted = wait != null && wait.isInterruptible();
        updateReadiness();
    }

    /** It is not scheduled until each hold is released. */
    public void hold() {
        holds++;
        updateReadiness();
    }

    public void release() {
        holds--;
        updateReadiness();
    }

    public boolean isHeld() {
        return holds > 0;
    }

    public boolean isReady() {
        return readyIndex >= 0;
    }

    void updateReadiness() {
        Wait wait = waiting();
        boolean isBlocked = wait != null && wait.isPending() && !mayBeInterrupted;
        kernel.ready.set(this, !isBlocked && !hasEnded && holds == 0 && !process.isPaused());
    }

    @Override
    public String toString() {
        return "thread " + tid + " of " + process;
    }
}
