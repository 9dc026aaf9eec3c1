package simulation.signal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.Lifecycle;
import simulation.kernel.Memory;
import simulation.kernel.Native;
import simulation.kernel.SignalPolicy;
import simulation.kernel.SimProcess;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import simulation.kernel.Wait;

/** Sends the simulator's own signals, and completes each signal that a thread takes. */
public final class Signals implements SignalPolicy, Lifecycle {
    private static final int TIMESPEC_BYTES = 16;

    private final Kernel kernel;
    private final ByteBuffer outgoing = Native.buffer(SignalInfo.BYTES);
    private final List<BiConsumer<SimThread, SignalInfo>> takeListeners = new ArrayList<>();
    private final List<Predicate<SimThread>> emulators = new ArrayList<>();
    private int uid;
    final JobControl jobs;
    final SignalRouter router;

    private Signals(Kernel kernel) {
        this.kernel = kernel;
        jobs = new JobControl(kernel, this);
        router = new SignalRouter(kernel, jobs);
    }

    /** The one instance of the kernel. */
    public static Signals of(Kernel kernel) {
        if (kernel.find(Signals.class).isEmpty()) kernel.provide(Signals.class, new Signals(kernel));
        return kernel.get(Signals.class);
    }

    /** The listener sees each signal that leaves a queue, and may change it. */
    public void onTake(BiConsumer<SimThread, SignalInfo> listener) {
        takeListeners.add(listener);
    }

    /** The emulator is asked at each SIGSEGV. If it has run the faulting instruction, it returns true. */
    public void emulateInstructions(Predicate<SimThread> emulator) {
        emulators.add(emulator);
    }

    @Override
    public void initStarted(SimThread init) {
        uid = (int) init.inject(Sys.GETUID);
    }

    /** The user of all simulated processes. */
    int uid() {
        return uid;
    }

    /** Does nothing if the process has ended, or is init. */
    public void send(SimProcess process, SignalInfo info) {
        if (process.hasEnded() || process == kernel.init()) return;
        switch (info.signal()) {
            case Signal.KILL -> kernel.kill(process);
            case Signal.STOP -> jobs.pause(process, Signal.STOP);
            case Signal.CONT -> jobs.resume(process, info);
            default -> {
                queue(process, info);
                router.route(process);
            }
        }
    }

    /** Does nothing if the thread has ended. */
    public void send(SimThread thread, SignalInfo info) {
        if (thread.hasEnded()) return;
        if (actsAtOnce(info.signal())) {
            send(thread.process(), info);
            return;
        }
        int process = thread.process().outerPid();
        requireQueued(Native.call(Sys.RT_TGSIGQUEUEINFO, process, thread.outerTid(), info.signal(), address(info)));
        router.route(thread, info.signal());
    }

    /** Whether Linux acts on the whole process as soon as the signal is sent, outside the scheduler's control. */
    static boolean actsAtOnce(int signal) {
        return signal == Signal.KILL || signal == Signal.STOP || signal == Signal.CONT;
    }

    void queue(SimProcess process, SignalInfo info) {
        requireQueued(Native.call(Sys.RT_SIGQUEUEINFO, process.outerPid(), info.signal(), address(info)));
    }

    private long address(SignalInfo info) {
        return Native.address(outgoing.put(0, info.wrapped()));
    }

    private void requireQueued(long result) {
        if (result < 0) kernel.refuse("the simulator cannot queue a signal: " + Errno.name((int) -result));
    }

    @Override
    public boolean interrupts(SimThread thread, Wait wait) {
        return jobs.interrupts(thread) || router.interrupts(thread, wait);
    }

    @Override
    public int deliver(SimThread thread, int signal) {
        if (signal == Signal.SEGV && emulate(thread)) return 0;
        thread.setSignalInfo(complete(thread, thread.signalInfo()).bytes());
        router.routeRest(thread.process());
        return jobs.stopByDefault(thread, signal) ? 0 : signal;
    }

    private boolean emulate(SimThread thread) {
        for (Predicate<SimThread> emulator : emulators) {
            if (!emulator.test(thread)) continue;
            SignalActions.undoFault(thread);
            return true;
        }
        SignalActions.noteFault(thread.process());
        return false;
    }

    /** Removes a pending signal of the set, without running its handler. The thread must be in a call. */
    Optional<SignalInfo> take(SimThread thread, long set) {
        long timeout = thread.push(new byte[TIMESPEC_BYTES + SignalInfo.BYTES]);
        long info = timeout + TIMESPEC_BYTES;
        long wanted = thread.push(Memory.struct(Long.BYTES).putLong(set).array());
        if (thread.inject(Sys.RT_SIGTIMEDWAIT, wanted, info, timeout, Long.BYTES) < 0) return Optional.empty();
        router.routeRest(thread.process());
        return Optional.of(complete(thread, thread.memory().readBytes(info, SignalInfo.BYTES)));
    }

    private SignalInfo complete(SimThread thread, byte[] bytes) {
        var info = new SignalInfo(bytes);
        info.normalize();
        for (BiConsumer<SimThread, SignalInfo> listener : takeListeners) listener.accept(thread, info);
        return info;
    }
}
