package simulation.kernel;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import kit.TextFile;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.StringUtils;
import trace.Register;

/**
 * Ends a run whose current thread does not come back. It goes by that thread's CPU time and state, so a busy machine
 * does not trigger it.
 */
final class StallCheck {
    static final Duration INTERVAL = Duration.ofMillis(100);

    private static final int MAX_CHECKS_ASLEEP = 30;
    private static final Duration TICK = Duration.ofMillis(10);
    // the fields of a thread's stat file, after its name
    private static final int STATE = 0;
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;

    private final Scheduler scheduler;
    private final Duration spinLimit;
    private long step = -1;
    private long firstTicks;
    private long lastTicks;
    private int checksAsleep;

    StallCheck(Scheduler scheduler, Duration spinLimit) {
        this.scheduler = scheduler;
        this.spinLimit = spinLimit;
    }

    /** Runs on the tracer's thread, about once in each interval without progress. */
    void check() throws IOException {
        SimThread thread = scheduler.current();
        if (thread == null) return;
        String[] fields = StringUtils.split(StringUtils.substringAfterLast(read(thread, "stat"), ")"));
        long ticks = Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]);
        boolean isSameStep = step == scheduler.steps();
        if (!isSameStep) firstTicks = ticks;
        checksAsleep = isSameStep && ticks == lastTicks && fields[STATE].equals("S") ? checksAsleep + 1 : 0;
        step = scheduler.steps();
        lastTicks = ticks;
        if (checksAsleep >= MAX_CHECKS_ASLEEP) reportBlocked(thread);
        else if (TICK.multipliedBy(ticks - firstTicks).compareTo(spinLimit) >= 0) reportSpin(thread);
    }

    private void reportBlocked(SimThread thread) {
        thread.control.halt();
        Sys call = Sys.of((int) thread.tracee().get(Register.ORIG_RAX));
        scheduler.end(
                Ending.UNSUPPORTED,
                thread + " blocks in " + call + " on something that the simulator does not support"
                        + new ThreadReport().stack(thread));
    }

    private void reportSpin(SimThread thread) throws IOException {
        ThreadPolicy policy = thread.node().get(ThreadPolicy.KEY);
        if (policy != null && policy.relievesSpin(thread)) {
            step = -1;
            return;
        }
        String name = read(thread, "comm").strip();
        thread.control.halt();
        scheduler.end(
                Ending.SPINNING,
                thread + ", named \"" + name + "\", has used " + spinLimit.toMillis()
                        + " ms of CPU time without a system call at which another thread could run"
                        + new ThreadReport().stack(thread));
    }

    private static String read(SimThread thread, String file) throws IOException {
        Path process = OperatingSystem.here().folder(thread.process().outerPid());
        return TextFile.of(process.resolve("task/" + thread.outerTid()).resolve(file));
    }
}
