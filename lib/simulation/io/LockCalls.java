package simulation.io;

import java.util.ArrayList;
import java.util.List;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;
import simulation.kernel.Wait;
import simulation.kernel.WaitQueue;

/** The locks of flock and fcntl. Linux keeps them, and a waiter tries again when one may have been released. */
final class LockCalls {
    private static final int LOCK_NB = 4;
    private static final int F_GETLK = 5;
    private static final int F_SETLK = 6;
    private static final int F_SETLKW = 7;
    private static final int F_OFD_SETLK = 37;
    private static final int F_OFD_SETLKW = 38;
    private static final int F_SETLEASE = 1024;
    private static final int F_NOTIFY = 1026;
    private static final int FLOCK_BYTES = 32;
    private static final int FLOCK_PID_OFFSET = 24;

    private final WaitQueue waiters;
    private final List<Dependency> dependencies = new ArrayList<>();

    /** A process waits for a POSIX lock of another. That is known only while the wait is pending. */
    private record Dependency(int waiter, int holder, Wait awaited) {}

    LockCalls(KernelFiles files) {
        waiters = files.anyChange();
    }

    void install(Kernel kernel) {
        kernel.handle(Sys.FLOCK, this::flock);
        kernel.handle(Sys.FCNTL, this::fcntl);
    }

    private void flock(Call call) {
        int operation = call.intArgument(1);
        waiters.wakeAll(); // even a conversion that fails gives up the former lock
        if ((operation & LOCK_NB) == 0) acquire(call, operation | LOCK_NB);
    }

    private void fcntl(Call call) {
        switch (call.intArgument(1)) {
            case F_SETLK, F_OFD_SETLK -> call.afterwards(waiters::wakeAll);
            case F_SETLKW -> acquire(call, F_SETLK);
            case F_OFD_SETLKW -> acquire(call, F_OFD_SETLK);
            case F_SETLEASE, F_NOTIFY -> call.lack("file leases and F_NOTIFY", Errno.EINVAL);
            default -> {}
        }
    }

    private void acquire(Call call, int command) {
        if (call.runWith(1, command) != -Errno.EAGAIN) {
            waiters.wakeAll();
            return;
        }
        Wait wait = Wait.of("a file lock on descriptor " + call.intArgument(0));
        if (call.sys() == Sys.FCNTL && command == F_SETLK) addDependency(call, wait);
        call.block(wait.on(waiters).onWake(it -> acquire(it, command)));
    }

    private void addDependency(Call call, Wait wait) {
        long conflict = call.thread().push(call.memory().readBytes(call.argument(2), FLOCK_BYTES));
        call.inject(Sys.FCNTL, call.argument(0), F_GETLK, conflict);
        int holder = call.memory().readInt(conflict + FLOCK_PID_OFFSET);
        dependencies.removeIf(it -> !it.awaited().isPending());
        if (waitsFor(holder, call.process().pid())) throw new ErrnoException(Errno.EDEADLK);
        dependencies.add(new Dependency(call.process().pid(), holder, wait));
    }

    private boolean waitsFor(int waiter, int holder) {
        return dependencies.stream()
                .filter(it -> it.waiter() == waiter)
                .anyMatch(it -> it.holder() == holder || waitsFor(it.holder(), holder));
    }
}
