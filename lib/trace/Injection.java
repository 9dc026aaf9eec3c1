package trace;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;

/** Makes a thread run system calls of ours in place of its next one, which it then repeats. */
final class Injection {
    /** A function may use so much below the stack pointer. */
    private static final int RED_ZONE_BYTES = 128;

    private final Ptrace ptrace;
    private final Tracee thread;
    private final Map<Register, Long> saved = new EnumMap<>(Register.class);
    private boolean isAtEntry = true;
    private long stack;

    /** Stops the running thread at its next call. */
    Injection(Ptrace ptrace, Tracee thread) throws IOException {
        this.ptrace = ptrace;
        this.thread = thread;
        ptrace.stopAgain(thread.id());
        awaitSyscallStop();
        if (!ptrace.readSyscall(thread.id())) throw new IOException("that needs Linux 5.3 or later");
        for (Register register : Register.values()) saved.put(register, thread.get(register));
        stack = saved.get(Register.RSP) - RED_ZONE_BYTES;
    }

    /** Copies the bytes to the unused part of the thread's stack, and returns their address. */
    long push(byte[] bytes) throws IOException {
        stack -= bytes.length;
        thread.program().memory().write(stack, bytes);
        return stack;
    }

    /** Returns the result. Missing arguments are 0. The thread stays stopped, and may be resumed. */
    long call(int number, long... arguments) throws IOException {
        if (!isAtEntry) advance();
        isAtEntry = false;
        thread.set(Register.ORIG_RAX, number);
        for (int i = 0; i < Register.ARGUMENTS.size(); i++)
            thread.set(Register.ARGUMENTS.get(i), i < arguments.length ? arguments[i] : 0);
        advance();
        long result = thread.get(Register.RAX);
        saved.forEach(thread::set);
        thread.set(Register.RAX, saved.get(Register.ORIG_RAX));
        thread.set(Register.RIP, saved.get(Register.RIP) - StoppedCall.SYSCALL_INSTRUCTION.length);
        return result;
    }

    private void advance() throws IOException {
        ptrace.resumeUntilSyscall(thread.id(), 0);
        awaitSyscallStop();
    }

    private void awaitSyscallStop() throws IOException {
        while (true) {
            Ptrace.Status status = ptrace.nextOf(thread.id());
            if (status.hasEnded()) throw new IOException("the process has ended");
            if (status.signal() == Ptrace.AT_SYSCALL) return;
            ptrace.resumeUntilSyscall(thread.id(), status.event() == 0 ? status.signal() : 0);
        }
    }
}
