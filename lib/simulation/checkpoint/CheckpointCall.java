package simulation.checkpoint;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import kit.simulated.Simulator;
import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import simulation.kernel.Wait;
import simulation.kernel.WaitQueue;

/** Delays the first request for a checkpoint until all other threads wait in a call, which each can simply repeat. */
final class CheckpointCall implements CallHandler {
    private static final byte[] REQUEST = Simulator.CHECKPOINT_REQUEST.getBytes(StandardCharsets.UTF_8);
    private static final Duration MAX_DELAY = Duration.ofSeconds(1);

    /** The calls that have had no effect while they wait. */
    private static final Set<Sys> REPEATABLE = Set.of(
            Sys.FUTEX,
            Sys.NANOSLEEP,
            Sys.CLOCK_NANOSLEEP,
            Sys.POLL,
            Sys.PPOLL,
            Sys.SELECT,
            Sys.PSELECT6,
            Sys.EPOLL_WAIT,
            Sys.EPOLL_PWAIT,
            Sys.EPOLL_PWAIT2,
            Sys.READ,
            Sys.READV,
            Sys.ACCEPT,
            Sys.ACCEPT4,
            Sys.WAIT4,
            Sys.WAITID,
            Sys.PAUSE,
            Sys.RT_SIGSUSPEND,
            Sys.RT_SIGTIMEDWAIT);

    private final Kernel kernel;
    private final Consumer<SimThread> action;
    private final WaitQueue idle = new WaitQueue();
    private boolean isReached;

    private CheckpointCall(Kernel kernel, Consumer<SimThread> action) {
        this.kernel = kernel;
        this.action = action;
    }

    /** The action gets the calling thread. It also runs if another thread stays busy. */
    static void install(Kernel kernel, Consumer<SimThread> action) {
        var handler = new CheckpointCall(kernel, action);
        kernel.handleFirst(Sys.CONTROL, handler);
        kernel.onIdle(() -> {
            if (!handler.idle.isEmpty() && busyThreads(kernel).size() == 1) handler.idle.wakeAll();
        });
    }

    /** The caller is always among them. */
    static List<SimThread> busyThreads(Kernel kernel) {
        return kernel.processes().stream()
                .flatMap(process -> process.threads().stream())
                .filter(it -> it.isReady()
                        || it.isHeld()
                        || it.waiting() == null
                        || !REPEATABLE.contains(it.call().sys()))
                .toList();
    }

    @Override
    public void handle(Call call) {
        if (isReached || !isRequest(call)) return;
        long deadline = call.startedAt() + MAX_DELAY.toNanos();
        if (busyThreads(kernel).size() > 1 && kernel.now() < deadline) {
            call.block(Wait.of("a checkpoint").on(idle).until(deadline));
            return;
        }
        isReached = true;
        action.accept(call.thread());
    }

    private static boolean isRequest(Call call) {
        return call.argument(1) == REQUEST.length
                && Arrays.equals(call.memory().readBytes(call.argument(0), REQUEST.length), REQUEST);
    }
}
