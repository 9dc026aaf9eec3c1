package simulation.threads;

import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import simulation.kernel.Call;
import simulation.kernel.SimThread;

/** Holds the thread that completes the node's Nth call, either at once or before its next call takes effect. */
final class Starvation implements Interference {
    private final Holds holds;
    private final long nanos;
    private final boolean awaitsNextCall;
    private int callsLeft;
    private Call counted;
    private boolean hasStruck;
    private Optional<Holds.Hold> hold = Optional.empty();

    Starvation(Holds holds, int call, long nanos, RandomGenerator random) {
        this.holds = holds;
        this.nanos = nanos;
        callsLeft = call;
        awaitsNextCall = random.nextBoolean();
    }

    @Override
    public SimThread choose(SimThread drawn, List<SimThread> ready) {
        Call call = drawn.call();
        if (hasStruck || call == null || call == counted) return drawn;
        if (callsLeft == 0) {
            if (drawn == counted.thread() || counted.thread().hasEnded()) strike(drawn);
        } else if (isWork(call)) {
            counted = call;
            if (--callsLeft == 0 && !awaitsNextCall) strike(drawn);
        }
        return drawn;
    }

    /** Idle threads and the housekeeping of runtimes mostly sleep, time out, or find nothing to do. */
    private static boolean isWork(Call call) {
        if (!call.isAnswered() || call.result() < 0) return false;
        return switch (call.sys()) {
            case NANOSLEEP, SCHED_YIELD -> false;
            case EPOLL_WAIT, EPOLL_PWAIT, POLL, PPOLL -> call.result() > 0;
            default -> true;
        };
    }

    void strike(SimThread thread) {
        hasStruck = true;
        String place = thread.call() == null
                ? "its own code"
                : "the call " + thread.call().sys();
        hold = holds.begin(thread, place, nanos);
    }

    @Override
    public void end() {
        hold.ifPresent(Holds.Hold::end);
    }

    @Override
    public Optional<String> witness() {
        return hold.map(it -> it.preemption().toString());
    }
}
