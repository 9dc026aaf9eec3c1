package trace;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;

/** A system call that a thread is about to make. A result is a negative errno on failure. */
public final class Syscall {
    private final Tracee thread;
    private final Ptrace ptrace;
    private final Ptrace.Entry entry;
    private Optional<IntSupplier> substitute = Optional.empty();
    private boolean hasRun;
    private OptionalLong result = OptionalLong.empty();

    /** Gets the result of a call, or none if the thread was killed. The call may then have run in part. */
    @FunctionalInterface
    public interface Return {
        void accept(OptionalLong result) throws IOException;
    }

    Syscall(Tracee thread, Ptrace ptrace, Ptrace.Entry entry) {
        this.thread = thread;
        this.ptrace = ptrace;
        this.entry = entry;
    }

    public Tracee thread() {
        return thread;
    }

    public int number() {
        return entry.number();
    }

    public long argument(int index) {
        return entry.arguments()[index];
    }

    /** An argument of type int, such as a descriptor. The upper half of its register is undefined. */
    public int intArgument(int index) {
        return (int) argument(index);
    }

    /** Runs the call with another argument, as {@link #run} does. The program finds its register unchanged. */
    public void runWith(int index, long value) {
        thread.set(Register.ARGUMENTS.get(index), value);
        if (run().isPresent()) thread.set(Register.ARGUMENTS.get(index), argument(index));
    }

    /**
     * Runs the call, once for all listeners, while the events of all other threads wait. So it must not be one that can
     * wait for another traced thread. The result is as for {@link Return}.
     */
    public OptionalLong run() {
        if (!hasRun) substitute.ifPresent(work -> refuse(work.getAsInt()));
        if (!hasRun && ptrace.runToSyscallStop(thread.id())) result = ptrace.result(thread.id());
        hasRun = true;
        return result;
    }

    /** Follows a call that may block. Other threads go on meanwhile. */
    public void onReturn(Return action) {
        thread.afterReturn.add(action);
    }

    /** Whether a listener has asked for {@link #onReturn}. */
    public boolean isFollowed() {
        return !thread.afterReturn.isEmpty();
    }

    /** Fails the call without running it. */
    public void refuse(int errno) {
        thread.set(Register.ORIG_RAX, StoppedCall.NO_CALL);
        thread.set(Register.RAX, -errno);
    }

    /** Makes {@link #run} do this work in place of the call. It returns 0 or an errno. */
    public void replaceBy(IntSupplier work) {
        substitute = Optional.of(work);
    }

    public boolean hasRun() {
        return hasRun;
    }
}
