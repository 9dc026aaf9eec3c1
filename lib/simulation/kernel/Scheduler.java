package simulation.kernel;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import trace.ScheduledThread;
import trace.StoppedCall;

/** Runs one thread at a time, from one stop to the next. When all threads wait, the clock jumps to the next timer. */
final class Scheduler {
    /** The virtual duration of a call or a signal. It lets timers fire while threads are busy. */
    private static final long STOP_NANOS = 1_000;
    /** Background timers that have woken no thread in this time never will. */
    private static final long MAX_BACKGROUND_NANOS = Duration.ofDays(1).toNanos();

    private final Kernel kernel;
    private final Clock clock;
    private final ReadyThreads ready;
    private final Deque<SimThread> urgent = new ArrayDeque<>();
    /** The threads that a trace listener holds. */
    private final List<SimThread> held = new ArrayList<>();

    private final AtomicReference<End> end = new AtomicReference<>();
    private final AtomicLong steps = new AtomicLong();
    private SimThread current;
    private long lastStepAt;

    final List<SwitchListener> switchListeners = new ArrayList<>();
    final List<Runnable> idleActions = new ArrayList<>();
    final CommandOutput output;

    record End(Ending ending, String reason) {}

    Scheduler(Kernel kernel) {
        this.kernel = kernel;
        clock = kernel.clock();
        ready = kernel.ready;
        output = new CommandOutput(kernel);
    }

    /** Any thread may end the run. The first reason counts. */
    void end(Ending ending, String reason) {
        end.compareAndSet(null, new End(ending, reason));
    }

    /** Null while the run goes on. */
    End end() {
        return end.get();
    }

    /** Any thread may read this measure of progress. */
    long steps() {
        return steps.get();
    }

    /** The thread whose turn it is, or null. */
    SimThread current() {
        return current;
    }

    void runNext(SimThread thread) {
        if (!urgent.contains(thread)) urgent.add(thread);
    }

    void runUntilEndOf(SimProcess command) throws IOException {
        while (end() == null && !command.hasEnded()) {
            steps.lazySet(steps.get() + 1);
            clock.fireDue();
            if (!held.isEmpty()) releaseHeld();
            if (end() != null || command.hasEnded()) break;
            if (ready.isEmpty()) idle();
            else step();
        }
    }

    private void releaseHeld() {
        for (SimThread thread : List.copyOf(held)) {
            if (!thread.hasEnded && thread.control.isHeld()) continue;
            held.remove(thread);
            thread.release();
        }
    }

    private void idle() {
        output.drainBefore(clock.nextTime());
        for (int i = 0; i < idleActions.size(); i++) idleActions.get(i).run();
        if (!ready.isEmpty()) return;
        boolean isHopeless = clock.now() - lastStepAt > MAX_BACKGROUND_NANOS && !clock.hasForegroundTimer();
        if (isHopeless || !clock.jump()) end(Ending.DEADLOCK, ThreadReport.ofDeadlock(kernel));
    }

    private void step() throws IOException {
        SimThread preferred = urgent.poll();
        SimThread thread = preferred != null && preferred.isReady() ? preferred : ready.choose();
        if (!thread.isReady()) return;
        current = thread;
        lastStepAt = clock.now();
        Call call = thread.call;
        boolean mayRun = true;
        if (call != null && !call.isFinished()) {
            call.advance();
            // a passed call must run at once, while the checks of its handlers still hold
            mayRun = call.isFinished() && (!call.isAnswered() || thread == preferred);
        }
        while (mayRun && thread.isReady() && end() == null) mayRun = run(thread);
        current = null;
    }

    /** Returns true if its stop is no event of the simulation, so that it must run on. */
    private boolean run(SimThread thread) throws IOException {
        if (thread.control.isHeld()) {
            thread.hold();
            held.add(thread);
            return false;
        }
        for (int i = 0; i < switchListeners.size(); i++) switchListeners.get(i).resuming(thread);
        ScheduledThread.Stop stop = resume(thread);
        for (int i = 0; i < switchListeners.size(); i++) switchListeners.get(i).stopped(thread);
        thread.process().scratch.clear();
        Call left = thread.call;
        thread.call = null;
        switch (stop) {
            case CALL -> enterCall(thread);
            case FOREIGN_CALL -> refuse(thread, "a 32-bit system call");
            case SIGNAL -> takeSignal(thread);
            case CHILD -> {
                kernel.tree.addChild(thread, CloneRequest.of(left));
                ready.endSlice();
            }
            case PROGRAM -> kernel.tree.loadProgram(thread);
            case END -> noteEnd(thread, left);
            case HELD -> {}
        }
        if (left != null) left.close();
        return stop == ScheduledThread.Stop.HELD || thread.signal != 0;
    }

    /** Passes over the stops that only trace listeners have asked for, so that listening does not change the run. */
    private ScheduledThread.Stop resume(SimThread thread) {
        int signal = thread.signal;
        thread.signal = 0;
        ScheduledThread.Stop stop = thread.control.resume(signal);
        while (stop == ScheduledThread.Stop.CALL) {
            StoppedCall stopped = thread.control.call();
            Sys sys = Sys.of(stopped.number());
            if (sys == null || kernel.table.isHandled(sys, stopped.arguments())) break;
            stopped.passOn();
            stop = thread.control.resume(0);
        }
        return stop;
    }

    private void enterCall(SimThread thread) {
        StoppedCall stopped = thread.control.call();
        Sys sys = Sys.of(stopped.number());
        clock.advance(STOP_NANOS);
        thread.calls++;
        if (sys == null) {
            kernel.trace().event(thread, "makes the unknown call", stopped.number());
            kernel.noteAbsent(thread, "the system call " + stopped.number());
            stopped.answer(-Errno.ENOSYS);
            return;
        }
        thread.call = new Call(kernel, thread, sys, stopped.arguments(), kernel.table.handlersOf(sys));
        kernel.trace().call(thread.call);
        output.noteCall(thread.call);
    }

    private void refuse(SimThread thread, String call) {
        kernel.refuse(thread.process() + " made " + call + ", which the simulator does not support");
    }

    private void takeSignal(SimThread thread) throws IOException {
        int signal = thread.control.signal();
        clock.advance(STOP_NANOS);
        kernel.trace().event(thread, "gets signal", signal);
        thread.signal = kernel.signals().deliver(thread, signal);
    }

    private void noteEnd(SimThread thread, Call last) {
        if (thread.hasEnded) return; // a trace listener has killed it
        if (thread.control.awaitEnd() == ProcessTree.SIGKILL)
            end(
                    Ending.FAILED,
                    thread.process() + " was killed from outside the simulation, perhaps for lack of memory");
        else if (last != null && last.sys() == Sys.EXIT) kernel.tree.exitThread(thread);
        else kernel.tree.collect(thread.process());
    }
}
