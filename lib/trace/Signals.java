package trace;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import kit.Unchecked;

/**
 * Passes signals on to traced threads. Linux discards an ignored signal only for an untraced thread. A traced one is
 * woken, and its {@link WaitCall} fails with EINTR. Such a call is restarted here. That renews its timeout, so it is
 * followed until it returns. Otherwise frequent signals would keep it waiting for ever.
 */
final class Signals {
    private static final long INTERRUPTED = -4;
    /** ERESTARTNOHAND: the kernel repeats the call, or turns this into EINTR if a handler runs first. */
    private static final long RESTART = -514;
    /** ENOSYS, the result of each call at its start. */
    private static final long NOT_STARTED = -38;

    /** The code segment of a 64-bit program. Others number their calls differently. */
    private static final long USER_CS = 0x33;

    private final Ptrace ptrace;
    /** The threads in a restarted call, with the time of its first restart. */
    private final Map<Integer, Long> restartedAtNanos = new HashMap<>();

    Signals(Ptrace ptrace) {
        this.ptrace = ptrace;
    }

    /** Resumes the thread. The signal is 0 if only ptrace has woken it. */
    void deliver(Tracee tracee, int signal) throws IOException {
        int thread = tracee.id();
        Optional<WaitCall> call = interruptedCall(thread);
        if (call.isPresent() || isRestarted(thread)) {
            ThreadStatus status = ThreadStatus.of(thread);
            if (signal != 0 && status.hasHandler(signal)) forget(thread);
            else call.ifPresent(it -> restart(thread, it, tracee.program()));
        }
        if (isRestarted(thread)) ptrace.resumeUntilSyscall(thread, signal);
        else ptrace.resume(thread, signal);
    }

    private void restart(int thread, WaitCall call, Program program) {
        Duration timeout = Unchecked.orElse(WaitCall.FOREVER, () -> call.timeout(ptrace.arguments(thread), program));
        long since = restartedAtNanos.computeIfAbsent(thread, _ -> System.nanoTime());
        if (Duration.ofNanos(System.nanoTime() - since).compareTo(timeout) < 0) {
            ptrace.set(thread, Register.RAX, RESTART);
        } else {
            ptrace.set(thread, Register.RAX, call.resultOfTimeout());
            forget(thread);
        }
    }

    /** Notes that a thread has stopped at the start or the end of a call. */
    void passSyscall(int thread) {
        if (!isRestarted(thread)) return;
        long result = ptrace.get(thread, Register.RAX);
        if (result == INTERRUPTED) ptrace.stopAgain(thread); // another thread may take the signal meanwhile
        else if (result != NOT_STARTED) forget(thread);
    }

    /** A pause also interrupts an untraced call, so the SIGCONT that ends it must find no call to restart. */
    void notePause(int thread) {
        if (interruptedCall(thread).isPresent()) {
            ptrace.set(thread, Register.RAX, INTERRUPTED);
            ptrace.set(thread, Register.ORIG_RAX, StoppedCall.NO_CALL);
        }
        forget(thread);
    }

    void forget(int thread) {
        restartedAtNanos.remove(thread);
    }

    boolean isRestarted(int thread) {
        return restartedAtNanos.containsKey(thread);
    }

    private Optional<WaitCall> interruptedCall(int thread) {
        long result = ptrace.get(thread, Register.RAX);
        boolean interrupted = result == INTERRUPTED || (result == RESTART && isRestarted(thread));
        if (!interrupted || ptrace.get(thread, Register.CS) != USER_CS) return Optional.empty();
        return WaitCall.of(ptrace.get(thread, Register.ORIG_RAX));
    }
}
