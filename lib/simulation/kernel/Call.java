package simulation.kernel;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import trace.Syscall;

/** A system call of a simulated thread. Handlers give it an outcome, and the last one counts. */
public final class Call {
    private static final int TIMESPEC_BYTES = 16;

    private enum State {
        OPEN,
        ANSWERED,
        PASSED,
        BLOCKED
    }

    private final Kernel kernel;
    private final SimThread thread;
    private final Sys sys;
    private final long[] arguments;
    private final CallHandler[] handlers;
    private final long startedAt;
    private State state = State.OPEN;
    private long result;
    private boolean isRetry;
    private boolean isFinished;
    private CallHandler handler;
    private int nextHandler;
    private Blockage blockage;
    private OptionalLong deliveryMask = OptionalLong.empty();
    private Syscall syscall;
    private LongConsumer onResult;
    private Runnable afterwards;

    /** A wait, with the place in the chain of handlers at which the call continues. */
    private record Blockage(Wait awaited, CallHandler handler, int nextHandler) {}

    Call(Kernel kernel, SimThread thread, Sys sys, long[] arguments, CallHandler[] handlers) {
        this.kernel = kernel;
        this.thread = thread;
        this.sys = sys;
        this.arguments = arguments;
        this.handlers = handlers;
        startedAt = kernel.now();
    }

    public Sys sys() {
        return sys;
    }

    public SimThread thread() {
        return thread;
    }

    public SimProcess process() {
        return thread.process();
    }

    public SimNode node() {
        return thread.node();
    }

    public Memory memory() {
        return thread.memory();
    }

    public long argument(int index) {
        return arguments[index];
    }

    /** An argument of type int, such as a descriptor. The upper half of its register is undefined. */
    public int intArgument(int index) {
        return (int) arguments[index];
    }

    public long startedAt() {
        return startedAt;
    }

    /** Whether it has been blocked before. */
    public boolean isRetry() {
        return isRetry;
    }

    public boolean isAnswered() {
        return state == State.ANSWERED;
    }

    /** A negative errno on failure. */
    public long result() {
        return result;
    }

    public void answer(long value) {
        enter(State.ANSWERED);
        result = value;
    }

    public void fail(int errno) {
        answer(-errno);
    }

    /** Linux runs the call before any other thread runs. It must not block. Its result is not seen. */
    public void passOn() {
        enter(State.PASSED);
    }

    /** Fails as on a kernel without the named feature. The run's summary lists that. */
    public void lack(String feature, int errno) {
        fail(errno);
        noteAbsent(feature);
    }

    public void noteAbsent(String feature) {
        kernel.noteAbsent(thread, feature);
    }

    /** Ends the run, because the named feature is not simulated. */
    public void refuse(String feature) {
        fail(Errno.ENOSYS);
        kernel.refuse(process() + " called " + sys + ", and the simulator does not support " + feature);
    }

    public void block(Wait wait) {
        enter(State.BLOCKED);
        if (thread.hasEnded) return;
        blockage = new Blockage(wait, handler, nextHandler);
        wait.begin(thread, kernel.clock());
    }

    /** Linux runs the call now, and its result is the answer. It must not block. */
    public long run() {
        return runAs(sys, arguments);
    }

    public long runWith(int index, long value) {
        long[] changed = arguments.clone();
        changed[index] = value;
        return runAs(sys, changed);
    }

    /** As {@link #run}, with another call in its place. The program finds its registers unchanged. */
    public long runAs(Sys other, long... otherArguments) {
        answer(thread.hasEnded ? -Errno.ESRCH : thread.control.call().run(other.number(), otherArguments));
        return result;
    }

    /** If the call reaches Linux, that gets these arguments. Handlers and listeners still see the original ones. */
    public void substitute(long... otherArguments) {
        thread.control.call().substitute(otherArguments);
    }

    /** Runs a further call, which gives this one no outcome and is hidden from trace listeners. */
    public long inject(Sys other, long... otherArguments) {
        return thread.inject(other, otherArguments);
    }

    /** The tracer's view of the call. If a handler runs that, its result is the answer. */
    public Syscall syscall() {
        if (syscall == null) syscall = thread.control.call().asSyscall();
        return syscall;
    }

    /** The action runs when the thread next stops or ends, before any other thread runs. */
    public void afterwards(Runnable action) {
        Runnable earlier = afterwards;
        afterwards = () -> {
            if (earlier != null) earlier.run();
            action.run();
        };
    }

    /** The action gets the final result, whichever handler gives it. The call is then run instead of passed on. */
    public void onResult(LongConsumer action) {
        onResult = onResult == null ? action : action.andThen(onResult);
    }

    /** Asks the later handlers now. If all decline, the call is passed on. */
    public void proceed() {
        CallHandler caller = handler;
        int afterCaller = nextHandler;
        enter(State.OPEN);
        while (state == State.OPEN && nextHandler < handlers.length && !thread.hasEnded) ask(handlers[nextHandler++]);
        if (state == State.OPEN) passOn();
        handler = caller;
        nextHandler = afterCaller;
    }

    private void ask(CallHandler asked) {
        handler = asked;
        try {
            asked.handle(this);
            if (syscall != null && syscall.hasRun() && (state == State.OPEN || state == State.PASSED))
                answer(syscall.run().orElse(-Errno.ESRCH));
        } catch (ErrnoException e) {
            fail(e.errno());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        syscall = null;
    }

    private void enter(State next) {
        state = next;
        if (blockage == null) return;
        Wait wait = blockage.awaited();
        blockage = null;
        wait.end();
    }

    Wait waiting() {
        return blockage == null ? null : blockage.awaited();
    }

    boolean isFinished() {
        return isFinished;
    }

    /** Runs its handlers or its continuation, until it is finished or must wait. */
    void advance() throws IOException {
        if (state == State.OPEN) proceed();
        else if (blockage != null && !waiting().isPending()) continueAfterWait();
        if (blockage != null && isInterrupted(waiting())) {
            deliveryMask = waiting().signalMask();
            continueAfterWait();
        }
        thread.mayBeInterrupted = false;
        thread.updateReadiness();
        if (state != State.BLOCKED && thread.isReady()) finish();
    }

    private boolean isInterrupted(Wait wait) throws IOException {
        return wait.isPending() && wait.isInterruptible() && kernel.signals().interrupts(thread, wait);
    }

    private void continueAfterWait() {
        CallHandler continuation = waiting().continuation(blockage.handler());
        nextHandler = blockage.nextHandler();
        isRetry = true;
        enter(State.OPEN);
        ask(continuation);
        if (state == State.OPEN) proceed();
    }

    private void finish() {
        if (onResult != null) {
            if (state == State.PASSED) run();
            LongConsumer action = onResult;
            onResult = null;
            ask(_ -> action.accept(result));
            thread.updateReadiness();
            if (state == State.BLOCKED || thread.hasEnded) return;
        }
        isFinished = true;
        if (state == State.PASSED) {
            thread.control.call().passOn();
            return;
        }
        if (deliveryMask.isPresent() && result < 0) applyDeliveryMask();
        kernel.trace().result(thread, result);
        thread.control.call().answer(result);
    }

    /** An interrupted ppoll leaves its mask in force until the signal is delivered, and then restores the old one. */
    private void applyDeliveryMask() {
        ByteBuffer timeoutAndMask = Memory.struct(TIMESPEC_BYTES + Long.BYTES);
        long address = thread.push(Memory.bytesOf(timeoutAndMask.putLong(TIMESPEC_BYTES, deliveryMask.getAsLong())));
        inject(Sys.PPOLL, 0, 0, address, address + TIMESPEC_BYTES, Long.BYTES);
    }

    /** The thread has left the call, or has ended. */
    void close() {
        enter(state);
        if (afterwards != null) afterwards.run();
    }
}
