package simulation.time;

import simulation.io.Buffers;
import simulation.io.Descriptors;
import simulation.io.Events;
import simulation.io.SavedFile;
import simulation.io.VirtualFile;
import simulation.kernel.Call;
import simulation.kernel.Clock;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Kernel;
import simulation.kernel.Memory;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** A timerfd. Its real placeholder is never armed. Calls on other descriptors go to Linux, which rejects them. */
final class TimerFile extends VirtualFile {
    private static final int CANCEL_ON_SET = 2;
    private static final int ALL_FLAGS = TimerSetting.ABSOLUTE | CANCEL_ON_SET;

    private final ProgramClock clock;
    private final IntervalTimer timer;
    private final Runnable onClockSet = this::cancel;
    private boolean isCancelled;

    private TimerFile(Clock virtual, ProgramClock clock) {
        this.clock = clock;
        timer = new IntervalTimer(virtual, clock, () -> signal(Events.IN));
    }

    static void install(Kernel kernel, Clocks clocks) {
        kernel.handle(Sys.TIMERFD_CREATE, call -> {
            ProgramClock clock = call.intArgument(0) == Clocks.REALTIME ? clocks.wall(call.node()) : clocks.monotonic;
            Descriptors.create(call, new TimerFile(kernel.clock(), clock), call.intArgument(1));
        });
        kernel.handle(Sys.TIMERFD_SETTIME, call -> {
            if (Descriptors.virtual(call.process(), call.intArgument(0)) instanceof TimerFile file) file.set(call);
        });
        kernel.handle(Sys.TIMERFD_GETTIME, call -> {
            if (Descriptors.virtual(call.process(), call.intArgument(0)) instanceof TimerFile file) file.get(call);
        });
    }

    private void set(Call call) {
        TimerSetting setting = TimerSetting.readTimespecs(call.memory(), call.argument(2));
        int flags = call.intArgument(1);
        if ((flags & ~ALL_FLAGS) != 0) throw new ErrnoException(Errno.EINVAL);
        boolean isCancellable = flags == ALL_FLAGS;
        boolean reportsCancellation = isCancelled && isCancellable && setting.value() != 0;
        isCancelled = false;
        if (isCancellable) clock.observers.add(onClockSet);
        else clock.observers.remove(onClockSet);
        TimerSetting former = timer.set(setting, (flags & TimerSetting.ABSOLUTE) != 0);
        if (reportsCancellation) throw new ErrnoException(Errno.ECANCELED);
        if (call.argument(3) != 0) former.writeTimespecs(call.memory(), call.argument(3));
        call.answer(0);
    }

    private void get(Call call) {
        timer.remaining().writeTimespecs(call.memory(), call.argument(1));
        call.answer(0);
    }

    private void cancel() {
        isCancelled = true;
        signal(Events.IN);
    }

    @Override
    public String name() {
        return "a timerfd";
    }

    @Override
    public int readiness(SimThread asker) {
        return timer.hasExpired() || isCancelled ? Events.IN : 0;
    }

    @Override
    public long read(Call call, Buffers into) {
        if (into.remaining() < Long.BYTES) return -Errno.EINVAL;
        long expiries = timer.collect();
        if (isCancelled) {
            isCancelled = false;
            return -Errno.ECANCELED;
        }
        if (expiries == 0) return -Errno.EAGAIN;
        into.put(Memory.struct(Long.BYTES).putLong(expiries).array());
        return Long.BYTES;
    }

    @Override
    protected void closed() {
        timer.disarm();
        clock.observers.remove(onClockSet);
    }

    /** An expiry that was not read comes again at once. */
    @Override
    protected SavedFile save() {
        if (!(clock instanceof MonotonicClock)) return super.save();
        TimerSetting setting =
                timer.hasExpired() ? new TimerSetting(timer.remaining().interval(), 1) : timer.remaining();
        return thread -> {
            int descriptor = thread.emulate(Sys.TIMERFD_CREATE, Clocks.MONOTONIC);
            ((TimerFile) Descriptors.virtual(thread.process(), descriptor)).timer.set(setting, false);
            return descriptor;
        };
    }
}
