package simulation.time;

import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Kernel;
import simulation.kernel.Key;
import simulation.kernel.RandomStream;
import simulation.kernel.SimNode;
import simulation.kernel.Sys;
import simulation.kernel.Wait;

/** Emulates nanosleep and clock_nanosleep. A sleep ends a little late, by a drawn slack. */
final class Sleeps {
    /** The default timer slack of Linux. */
    private static final long MAX_SLACK = 50 * Nanos.MICROSECOND;

    private static final Key<RandomStream> SLACK = new Key<>();

    private final Kernel kernel;
    private final Clocks clocks;
    private final SysmonSleep sysmon;

    /** A sleep until the clock shows the end. An interruption writes the remaining time to the address, unless 0. */
    private record Sleep(ProgramClock clock, long end, long slack, long remainderAddress) implements CallHandler {
        void block(Call call) {
            Wait wait = Wait.of("the end of its sleep")
                    .until(Nanos.sum(clock.deadline(end), slack))
                    .onWake(this)
                    .onInterrupt(this::interrupt);
            call.block(clock instanceof WallClock ? wait.on(clock.changes) : wait);
        }

        @Override
        public void handle(Call call) {
            if (clock.read() >= end) call.answer(0);
            else block(call);
        }

        private void interrupt(Call call) {
            long remainder = end - clock.read();
            if (remainder > 0 && remainderAddress != 0) call.memory().writeTimespec(remainderAddress, remainder);
            call.answer(remainder > 0 ? -Errno.EINTR : 0);
        }
    }

    Sleeps(Kernel kernel, Clocks clocks) {
        this.kernel = kernel;
        this.clocks = clocks;
        sysmon = new SysmonSleep(kernel.clock(), Sleeps::drawSlack);
    }

    void install() {
        kernel.onSwitch(sysmon);
        kernel.handle(Sys.NANOSLEEP, this::sleep);
        kernel.handle(Sys.CLOCK_NANOSLEEP, this::sleepOnClock);
    }

    private void sleep(Call call) {
        long duration = call.memory().readTimespec(call.argument(0));
        if (SysmonSleep.matches(call, duration)) {
            sysmon.block(call, duration);
            return;
        }
        long slack = drawSlack(call.node(), MAX_SLACK);
        new Sleep(clocks.monotonic, Nanos.sum(clocks.monotonic.read(), duration), slack, call.argument(1)).block(call);
    }

    private void sleepOnClock(Call call) {
        if (call.intArgument(0) == Clocks.THREAD_CPUTIME) throw new ErrnoException(Errno.EOPNOTSUPP);
        ProgramClock clock = clocks.findForTimer(call.thread(), call.intArgument(0));
        if (clock == call.thread().get(CpuClock.KEY)) throw new ErrnoException(Errno.EINVAL);
        long time = call.memory().readTimespec(call.argument(2));
        long slack = drawSlack(call.node(), MAX_SLACK);
        if ((call.intArgument(1) & TimerSetting.ABSOLUTE) != 0) {
            new Sleep(clock, time, slack, 0).block(call);
        } else {
            ProgramClock steady = clock.forDurations();
            new Sleep(steady, Nanos.sum(steady.read(), time), slack, call.argument(3)).block(call);
        }
    }

    private static long drawSlack(SimNode node, long limit) {
        if (node.get(SLACK) == null) node.set(SLACK, node.random("sleep slack"));
        return node.get(SLACK).nextLong(limit);
    }
}
