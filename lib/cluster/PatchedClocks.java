package cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kit.ChildProcess;
import kit.Patience;
import kit.Skipped;
import kit.Unchecked;
import kit.os.Namespaces;
import kit.os.ProcessStat;
import kit.os.ProcessTable;
import org.apache.commons.lang3.function.FailableConsumer;
import trace.Tracer;
import trace.clock.ClockCode;
import trace.clock.ClockSetting;

/** Sets the clock of a node in real time, by patching the {@link ProcessClock} of each of its processes. */
final class PatchedClocks implements ClockControl {
    private static final long SOONEST_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long LATEST_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int LOOKS = 100;
    private static final Duration EXIT_OF_THREADS = Duration.ofSeconds(2);
    private static volatile boolean worksOnMachine;

    private final Supplier<List<ProcessHandle>> processes;
    private ClockSetting setting = ClockSetting.RIGHT;
    private ClockCode code;
    private boolean wasTried;
    private Optional<String> obstacle = Optional.empty();
    private Thread keeper;
    private volatile long lastStart;

    PatchedClocks(Supplier<List<ProcessHandle>> processes) {
        this.processes = processes;
    }

    /** Sets the clock of a process that it starts for this purpose. */
    static Optional<String> unavailableOnMachine() {
        if (worksOnMachine) return Optional.empty();
        Process idle = Unchecked.get(
                () -> ChildProcess.of("sh", "-c", "echo; read -r never").start());
        try {
            Unchecked.run(() -> idle.getInputStream().readNBytes(1));
            Optional<String> reason =
                    obstacleTo(() -> new PatchedClocks(() -> List.of(idle.toHandle())).set(ClockSetting.RIGHT));
            worksOnMachine = reason.isEmpty();
            return reason;
        } finally {
            idle.destroyForcibly().onExit().join();
        }
    }

    /** The node may run as another user, so its own processes are read, too. A hunt asks at each draw. */
    @Override
    public synchronized Optional<String> unavailable() {
        if (wasTried) return obstacle;
        obstacle = unavailableOnMachine().or(() -> obstacleTo(() -> each(ProcessClock::isOurs)));
        wasTried = obstacle.isPresent() || !processes.get().isEmpty();
        return obstacle;
    }

    private static Optional<String> obstacleTo(Runnable trial) {
        try {
            trial.run();
            return Optional.empty();
        } catch (Skipped | UncheckedIOException e) {
            return Optional.of(e.getMessage());
        }
    }

    @Override
    public synchronized void set(ClockSetting next) {
        setting = next;
        each(clock -> clock.set(next));
        if (keeper == null) keeper = Thread.startVirtualThread(this::keep);
    }

    @Override
    public boolean coversNewPrograms() {
        return false;
    }

    @Override
    public synchronized void restore() {
        each(ProcessClock::restore);
    }

    /** Twice: a process that another one was just starting has the clock that this one had. */
    private void each(FailableConsumer<ProcessClock, IOException> change) {
        if (code == null) code = Unchecked.get(ClockCode::new);
        for (int round = 0; round < 2; round++)
            for (ProcessHandle p : processes.get()) {
                try {
                    change.accept(new ProcessClock(p, code));
                } catch (IOException e) {
                    boolean isExiting = stat(p, ProcessStat::isExiting);
                    if (isExiting && runsWithoutMainThread(p))
                        throw new Skipped(
                                "the clock of process " + p.pid() + " cannot be set: its main thread has ended");
                    if (isExiting || ProcessTable.isGone(p)) continue;
                    throw new Skipped("the kernel does not let a case set the clock of a process it started: "
                            + e.getMessage() + "; " + remedy());
                }
            }
    }

    private static String remedy() {
        return Tracer.obstacleToOtherUsers()
                .filter(_ -> Namespaces.isRoot())
                .orElse("it needs kernel.yama.ptrace_scope below 2 (0 for a server that daemonizes), and the boot"
                        + " option proc_mem.force_override=always");
    }

    private static boolean runsWithoutMainThread(ProcessHandle process) {
        return Patience.lastWhile(runs -> runs, EXIT_OF_THREADS, () -> stat(process, ProcessStat::hasLostMainThread));
    }

    /** False if the process is gone. */
    private static boolean stat(ProcessHandle process, Predicate<ProcessStat> question) {
        return Unchecked.orElse(false, () -> question.test(ProcessStat.of(process.pid())));
    }

    /**
     * What a process becomes by exec reads the right clock: such a process is looked for often after a start, and
     * seldom later.
     */
    private void keep() {
        while (corrects()) {
            long runs = System.nanoTime() - lastStart;
            LockSupport.parkNanos(Math.clamp(runs / 4, SOONEST_NS, LATEST_NS));
        }
    }

    private synchronized boolean corrects() {
        if (setting.equals(ClockSetting.RIGHT)) {
            keeper = null;
            return false;
        }
        try {
            each(clock -> {
                if (!clock.isOurs()) clock.set(setting);
            });
        } catch (Skipped e) {
            return true; // it is just becoming another program, and the next look finds that one
        }
        return true;
    }

    @Override
    public void nodeStarted() {
        lastStart = System.nanoTime();
        LockSupport.unpark(keeper);
    }

    @Override
    public synchronized Optional<Sample> sample(Runnable request) {
        List<ProcessClock> asked = new ArrayList<>();
        each(clock -> {
            clock.ask(true);
            asked.add(clock);
        });
        try {
            Thread.startVirtualThread(request);
            for (int look = 0; look < LOOKS; look++)
                for (ProcessClock clock : asked) {
                    var seen = clock.reading();
                    if (seen.isPresent())
                        return seen.map(times -> new Sample(clock.process().pid(), times[0], times[1]));
                }
            return Optional.empty();
        } finally {
            each(clock -> clock.ask(false));
        }
    }
}
