package simulation.process;

import java.util.List;
import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Clock;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;

/** Emulates futex(2). */
final class FutexCalls implements CallHandler {
    private static final int WAIT = 0;
    private static final int WAKE = 1;
    private static final int REQUEUE = 3;
    private static final int CMP_REQUEUE = 4;
    private static final int WAKE_OP = 5;
    private static final int LOCK_PI = 6;
    private static final int UNLOCK_PI = 7;
    private static final int TRYLOCK_PI = 8;
    private static final int WAIT_BITSET = 9;
    private static final int WAKE_BITSET = 10;
    private static final int WAIT_REQUEUE_PI = 11;
    private static final int CMP_REQUEUE_PI = 12;
    private static final int LOCK_PI2 = 13;
    private static final int PRIVATE_FLAG = 128;
    private static final int REALTIME_FLAG = 256;
    // the indexes of the arguments
    private static final int ADDRESS = 0;
    private static final int OPERATION = 1;
    private static final int VALUE = 2;
    private static final int TIMEOUT = 3;
    private static final int VALUE2 = 3;
    private static final int ADDRESS2 = 4;
    private static final int VALUE3 = 5;

    private static final int CLOCK_REALTIME = 0;
    private static final int CLOCK_MONOTONIC = 1;
    private static final int ERESTARTNOINTR = 513;

    private final Kernel kernel;
    private final Futexes futexes;
    private final PiLocks locks;

    private FutexCalls(Kernel kernel, Futexes futexes) {
        this.kernel = kernel;
        this.futexes = futexes;
        locks = new PiLocks(kernel, futexes);
    }

    static void install(Kernel kernel, Futexes futexes) {
        var calls = new FutexCalls(kernel, futexes);
        kernel.handle(Sys.FUTEX, calls);
        kernel.add(new RobustLocks(futexes, calls.locks));
    }

    @Override
    public void handle(Call call) {
        int operation = operation(call);
        boolean mayChooseClock = operation == WAIT_BITSET || operation == WAIT_REQUEUE_PI || operation == LOCK_PI2;
        if (hasFlag(call, REALTIME_FLAG) && !mayChooseClock) throw new ErrnoException(Errno.ENOSYS);
        switch (operation) {
            case WAIT -> await(call, Futexes.ANY_BIT);
            case WAIT_BITSET -> await(call, bits(call));
            case WAKE -> call.answer(futexes.wake(word(call, ADDRESS), call.intArgument(VALUE), Futexes.ANY_BIT));
            case WAKE_BITSET -> call.answer(futexes.wake(word(call, ADDRESS), call.intArgument(VALUE), bits(call)));
            case REQUEUE, CMP_REQUEUE -> requeue(call);
            case WAKE_OP -> changeAndWake(call);
            case LOCK_PI, LOCK_PI2 -> lock(call);
            case TRYLOCK_PI -> call.answer(locks.tryLock(call.thread(), word(call, ADDRESS)) ? 0 : -Errno.EAGAIN);
            case UNLOCK_PI -> call.answer(locks.unlock(call.thread(), word(call, ADDRESS)) ? 0 : -Errno.EPERM);
            case WAIT_REQUEUE_PI, CMP_REQUEUE_PI -> call.refuse("requeueing to a lock with priority inheritance");
            default -> call.fail(Errno.ENOSYS);
        }
    }

    private static int operation(Call call) {
        return call.intArgument(OPERATION) & ~(PRIVATE_FLAG | REALTIME_FLAG);
    }

    private static boolean hasFlag(Call call, int flag) {
        return (call.intArgument(OPERATION) & flag) != 0;
    }

    /** Whether a blocked call expects the value of a contended robust lock. */
    static boolean awaitsOwner(Call call) {
        int expected = call.intArgument(VALUE);
        return (expected & FutexWord.HAS_WAITERS) != 0 && (expected & FutexWord.OWNER) != 0;
    }

    private static int bits(Call call) {
        if (call.intArgument(VALUE3) == 0) throw new ErrnoException(Errno.EINVAL);
        return call.intArgument(VALUE3);
    }

    private FutexWord word(Call call, int index) {
        long address = call.argument(index);
        if (address % Integer.BYTES != 0) throw new ErrnoException(Errno.EINVAL);
        boolean isPrivate = hasFlag(call, PRIVATE_FLAG);
        if (!isPrivate || address < 0) call.memory().readInt(address); // fails with EFAULT
        return futexes.word(call.process(), address, isPrivate);
    }

    private void await(Call call, int bits) {
        long deadline = deadline(call);
        FutexWord word = word(call, ADDRESS);
        int interruption = call.argument(TIMEOUT) == 0 ? Errno.ERESTARTSYS : Errno.ERESTARTNOHAND;
        if (word.read() != call.intArgument(VALUE)) call.fail(Errno.EAGAIN);
        else block(call, new Futexes.Waiter(call.thread(), word, bits, false), deadline, interruption);
    }

    private void lock(Call call) {
        long deadline = deadline(call);
        FutexWord word = word(call, ADDRESS);
        if (locks.tryLock(call.thread(), word)) call.answer(0);
        else block(call, new Futexes.Waiter(call.thread(), word, Futexes.ANY_BIT, true), deadline, ERESTARTNOINTR);
    }

    private static int clock(Call call) {
        return hasFlag(call, REALTIME_FLAG) || operation(call) == LOCK_PI ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    }

    private long deadline(Call call) {
        if (call.argument(TIMEOUT) == 0) return Clock.NEVER;
        long nanos = call.memory().readTimespec(call.argument(TIMEOUT));
        if (nanos >= Clock.NEVER - call.startedAt()) return Clock.NEVER;
        if (operation(call) == WAIT) return call.startedAt() + nanos + StopPolls.slack(call, nanos);
        return kernel.clocks().deadline(call.process(), clock(call), nanos);
    }

    private void block(Call call, Futexes.Waiter waiter, long deadline, int interruption) {
        if (deadline != Clock.NEVER && clock(call) == CLOCK_REALTIME)
            waiter.wait.on(kernel.clocks().changes(call.process(), CLOCK_REALTIME));
        futexes.add(waiter);
        call.block(waiter.wait
                .until(deadline)
                .onEnd(() -> futexes.remove(waiter))
                .onInterrupt(it -> it.fail(interruption))
                .onWake(it -> {
                    if (waiter.isWoken) it.answer(0);
                    else if (kernel.now() >= deadline) it.fail(Errno.ETIMEDOUT);
                    else handle(it);
                }));
    }

    private void requeue(Call call) {
        int toWake = call.intArgument(VALUE);
        int toMove = call.intArgument(VALUE2);
        if (toWake < 0 || toMove < 0) throw new ErrnoException(Errno.EINVAL);
        FutexWord source = word(call, ADDRESS);
        FutexWord target = word(call, ADDRESS2);
        if (operation(call) == CMP_REQUEUE && source.read() != call.intArgument(VALUE3))
            throw new ErrnoException(Errno.EAGAIN);
        List<Futexes.Waiter> waiters = futexes.waiters(source, (long) toWake + toMove, Futexes.ANY_BIT);
        for (int i = 0; i < waiters.size(); i++) {
            if (i < toWake) futexes.wake(waiters.get(i));
            else futexes.move(waiters.get(i), target);
        }
        call.answer(waiters.size());
    }

    private void changeAndWake(Call call) {
        FutexWord first = word(call, ADDRESS);
        FutexWord second = word(call, ADDRESS2);
        var operation = new WakeOperation(call.intArgument(VALUE3));
        int old = second.read();
        second.write(operation.apply(old));
        boolean wakesSecond = operation.holdsFor(old);
        int woken = futexes.wake(first, call.intArgument(VALUE), Futexes.ANY_BIT);
        if (wakesSecond) woken += futexes.wake(second, call.intArgument(VALUE2), Futexes.ANY_BIT);
        call.answer(woken);
    }
}
