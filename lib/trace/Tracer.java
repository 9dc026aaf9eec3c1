package trace;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kit.Unchecked;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.SystemUtils;

/** The event loop. Its thread traces a process with all its threads and descendants, until they have ended. */
public final class Tracer {
    /** How to get CAP_SYS_PTRACE. */
    public static final String CAPABILITY_REMEDY = "run as root, in a container with docker run --cap-add SYS_PTRACE";

    private static final int CAP_SYS_PTRACE = 19;
    private static final Duration HOLD_POLL = Duration.ofNanos(200_000);

    private final List<TraceListener> listeners;
    private final Optional<ThreadScheduler> scheduler;
    private final Subscriptions subscriptions;
    private final Ptrace ptrace = new Ptrace();
    private final Signals signals = new Signals(ptrace);
    private final TracerTasks tasks = new TracerTasks();
    private final Tracees tracees;
    private final Set<Tracee> held = new HashSet<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    private final CountDownLatch ended = new CountDownLatch(1);

    Tracer(List<TraceListener> listeners) {
        this(listeners, Optional.empty());
    }

    private Tracer(List<TraceListener> listeners, Optional<ThreadScheduler> scheduler) {
        this.scheduler = scheduler;
        this.listeners = List.copyOf(listeners);
        subscriptions = new Subscriptions(this.listeners);
        tracees = new Tracees(ptrace, this.listeners);
    }

    /** Hands a descendant to a scheduler. It must have one thread, which waits in a read. */
    public static Tracer schedule(long process, ThreadScheduler scheduler, List<TraceListener> others) {
        List<TraceListener> all = new ArrayList<>(others);
        all.addFirst(scheduler);
        var tracer = new Tracer(all, Optional.of(scheduler));
        tracer.attach(process);
        return tracer;
    }

    public static boolean supportsPlatform() {
        return OperatingSystem.isLinux() && SystemUtils.OS_ARCH.equals("amd64");
    }

    /** The reason for which this JVM cannot follow a process that changes its user, with the remedy. */
    public static Optional<String> obstacleToOtherUsers() {
        String capabilities = Unchecked.get(
                () -> ThreadStatus.of((int) ProcessHandle.current().pid()).field("CapEff"));
        return new BigInteger(capabilities, 16).testBit(CAP_SYS_PTRACE)
                ? Optional.empty()
                : Optional.of("servers that refuse root, such as PostgreSQL, need CAP_SYS_PTRACE for disk and clock"
                        + " faults; " + CAPABILITY_REMEDY);
    }

    /** The process must have one thread, and must not have begun its program. */
    void attach(long process) {
        var denial = new CompletableFuture<Optional<String>>();
        Thread.ofPlatform().daemon().name("tracer-" + process).start(() -> {
            try {
                tasks.open();
                denial.complete(seize((int) process));
                if (scheduler.isPresent() && denial.join().isEmpty()) runScheduler(scheduler.get(), (int) process);
                trace();
            } catch (IOException | RuntimeException | Error e) {
                listeners.forEach(it -> it.failed(e)); // before its tracees die with this thread
            } finally {
                denial.complete(Optional.of("the tracer has failed"));
                tasks.close();
                tracees.clear();
                ended.countDown();
            }
        });
        denial.join().ifPresent(reason -> listeners.forEach(it -> it.denied(reason)));
    }

    /** Returns the reason if it is denied. */
    private Optional<String> seize(int process) throws IOException {
        if (!ptrace.attach(process, hasFilter()))
            return Optional.of("ptrace is denied; see kernel.yama.ptrace_scope and the seccomp profile");
        listeners.forEach(it -> it.attached(this));
        try {
            for (TraceListener listener : listeners) {
                if (!(listener instanceof FileSystemSyncs syncs)) continue;
                syncs.install(new Injection(ptrace, tracees.get(process)), process);
                ptrace.resume(process, 0);
            }
            if (!hasFilter()) return Optional.empty();
            List<SyscallExemption> exemptions =
                    scheduler.map(ThreadScheduler::exemptions).orElse(List.of());
            new SeccompFilter(exemptions, subscriptions.rules(), this::isFree)
                    .install(new Injection(ptrace, tracees.get(process)));
            ptrace.resume(process, 0);
            return Optional.empty();
        } catch (IOException e) {
            ptrace.detach(process);
            return Optional.of("system calls cannot be traced: " + e.getMessage());
        }
    }

    boolean hasFilter() {
        return !subscriptions.rules().isEmpty() || scheduler.isPresent();
    }

    private boolean isFree(int call) {
        return scheduler.isEmpty()
                || (call != StoppedCall.READ && scheduler.get().isFree(call));
    }

    private void runScheduler(ThreadScheduler chosen, int process) throws IOException {
        var first = new ScheduledThread(this, ptrace, tracees.get(process));
        if (first.await(false) != ScheduledThread.Stop.CALL) throw new IOException("the process does not read");
        ptrace.runOneAtATime(() -> {
            tasks.runPending();
            chosen.waitInterrupted();
        });
        chosen.schedule(first);
        killAll();
    }

    private void trace() throws IOException {
        while (true) {
            Ptrace.Status status = ptrace.next(held.isEmpty());
            if (status.thread() < 0) return;
            if (status.thread() > 0) handle(status);
            tasks.runPending();
            if (held.isEmpty()) continue;
            if (status.thread() == 0) LockSupport.parkNanos(HOLD_POLL.toNanos());
            List.copyOf(held).forEach(this::resume);
        }
    }

    private void handle(Ptrace.Status status) throws IOException {
        int id = status.thread();
        paused.remove(id);
        tracees.find(id).ifPresent(Tracee::endStep);
        try {
            if (status.hasEnded()) forget(id, status.isFailure());
            else if (status.event() == Ptrace.EVENT_SECCOMP) enterSyscall(tracees.get(id));
            else if (status.event() == Ptrace.EVENT_EXEC) beginProgram(id);
            else if (status.event() == Ptrace.EVENT_STOP) handleStop(tracees.get(id), status.signal());
            else if (status.event() != 0) handleFork(id);
            else if (status.signal() == Ptrace.AT_SYSCALL) passSyscall(tracees.get(id));
            else if (status.signal() == Ptrace.SIGTRAP) handleTrap(tracees.get(id));
            else signals.deliver(tracees.get(id), status.signal());
        } catch (IOException e) {
            if (ptrace.isStopped(id)) throw new IOException("cannot trace process " + id + ": " + e.getMessage(), e);
        }
    }

    Tracee tracee(int id) throws IOException {
        return tracees.get(id);
    }

    private void resume(Tracee thread) {
        if (thread.isHeld()) {
            held.add(thread);
            return;
        }
        held.remove(thread);
        proceed(thread, 0);
    }

    /** Lets the thread run as far as its listeners have asked. */
    void proceed(Tracee thread, int signal) {
        int id = thread.id();
        if (!thread.afterStep.isEmpty()) ptrace.step(id);
        else if (!thread.afterReturn.isEmpty() || signals.isRestarted(id)) ptrace.resumeUntilSyscall(id, signal);
        else ptrace.resume(id, signal);
    }

    void forget(int id, boolean failed) {
        abandonCall(id);
        tracees.remove(id, failed);
    }

    private void abandonCall(int id) {
        signals.forget(id);
        tracees.find(id).ifPresent(thread -> {
            Unchecked.quietly(() -> thread.reportReturn(OptionalLong.empty()));
            held.remove(thread);
        });
    }

    /** With SIGTRAP, the thread is new or was continued. Any other signal has stopped its whole process. */
    private void handleStop(Tracee thread, int signal) throws IOException {
        if (signal == Ptrace.SIGTRAP) {
            signals.deliver(thread, 0);
        } else {
            signals.notePause(thread.id());
            ptrace.leaveStopped(thread.id());
            paused.add(thread.id());
        }
    }

    /** The child inherits now, while it still has its parent. It may also have stopped first, and be gone already. */
    private void handleFork(int id) {
        int child = ptrace.threadOfEvent(id);
        Unchecked.quietly(() -> {
            if (ThreadStatus.of(child).isTraced()) tracees.get(child);
        });
        tracees.find(id).ifPresentOrElse(this::resume, () -> ptrace.resume(id, 0));
    }

    Tracee replaceProgram(int process) {
        int formerId = ptrace.threadOfEvent(process);
        if (formerId != process) forget(formerId, false);
        abandonCall(process);
        return tracees.replaceAfterExec(process);
    }

    /** Returns whether the program must stay traced. */
    boolean reportProgram(Tracee thread) throws IOException {
        boolean needed = hasFilter(); // without a tracer, the filtered calls would fail
        for (TraceListener listener : listeners) needed |= listener.programLoaded(thread);
        return needed;
    }

    private void beginProgram(int process) throws IOException {
        Tracee thread = replaceProgram(process);
        if (reportProgram(thread)) {
            resume(thread);
        } else {
            forget(process, false);
            ptrace.detach(process);
        }
    }

    private void handleTrap(Tracee thread) throws IOException {
        int cause = ptrace.trapCause(thread.id());
        if (cause != Ptrace.BY_INSTRUCTION) {
            signals.deliver(thread, cause == Ptrace.BY_STEP ? 0 : Ptrace.SIGTRAP);
            return;
        }
        if (reportTrap(thread)) resume(thread);
        else ptrace.resume(thread.id(), Ptrace.SIGTRAP); // the program's own
    }

    /** Returns whether the breakpoint is that of a listener. */
    boolean reportTrap(Tracee thread) throws IOException {
        for (TraceListener listener : listeners) if (listener.trapped(thread)) return true;
        return false;
    }

    void reportSyscall(Syscall call) throws IOException {
        subscriptions.report(call);
    }

    private void enterSyscall(Tracee thread) throws IOException {
        Ptrace.Entry entry = ptrace.entry(thread.id());
        var call = new Syscall(thread, ptrace, entry);
        if (entry.isForeign()) listeners.forEach(it -> it.foreignSyscallEntered(thread));
        else reportSyscall(call);
        if (!call.hasRun()) resume(thread);
        else if (call.run().isPresent()) passSyscall(thread);
    }

    private void passSyscall(Tracee thread) throws IOException {
        if (!thread.afterReturn.isEmpty()) thread.reportReturn(ptrace.result(thread.id()));
        signals.passSyscall(thread.id());
        resume(thread);
    }

    /** Runs the work on the tracer's thread, and waits for it. It is dropped if that has ended. */
    public void await(Runnable work) {
        tasks.await(work);
    }

    /** The system shows a paused tracee in the same state as one that its tracer has stopped. */
    boolean isPaused(long process) {
        return paused.contains((int) process);
    }

    /** The threads that are traced now, the oldest first. */
    public List<Tracee> threads() {
        return tracees.all();
    }

    /** Whether all processes have ended, and the listeners were told. */
    public boolean hasEnded() {
        return ended.getCount() == 0;
    }

    /** Sends SIGSTOP to all processes. */
    public void pauseAll() {
        tracees.signalAll(Ptrace.SIGSTOP);
    }

    /** Sends SIGKILL to all processes, and to those that they are just forking. */
    public void killAll() {
        tracees.killAll();
    }

    /** Calls {@link ThreadScheduler#waitInterrupted} if the tracer is waiting for a thread just now. */
    public void interruptWait() {
        tasks.interruptWait();
    }

    /** Also returns at an interrupt, which stays set. */
    public void awaitEnd(Duration limit) {
        Unchecked.await(() -> ended.await(limit.toNanos(), TimeUnit.NANOSECONDS));
    }

    public void awaitEnd() {
        Uninterruptibles.awaitUninterruptibly(ended);
    }
}
