package simulation.threads;

import java.util.ArrayList;
import java.util.List;
import simulation.kernel.Kernel;
import simulation.kernel.SimThread;
import simulation.kernel.SwitchListener;

/** Records which threads of nodes run in a period of virtual time, without changing the run. The kernel provides it. */
public final class ThreadLog implements SwitchListener {
    private static final int MAX_TURNS = 200_000;
    /** A thread that continues later than this has waited, and begins a new turn. */
    private static final long MAX_GAP_NANOS = 20_000;

    private final Kernel kernel;
    private final List<Turn> turns = new ArrayList<>();
    private long fromNanos;
    private long toNanos;

    /** One thread has run, and no other of any node. The last call is empty if it has completed none. */
    public record Turn(
            long fromNanos, long toNanos, String node, int thread, String threadName, int calls, String lastCall) {
        private Turn continued(long now, SimThread running) {
            if (running.call() == null) return this;
            String call = running.call().sys().toString();
            return new Turn(fromNanos, now, node, thread, threadName, calls + 1, call);
        }
    }

    ThreadLog(Kernel kernel) {
        this.kernel = kernel;
    }

    public void record(long from, long to) {
        fromNanos = from;
        toNanos = to;
    }

    /** The earliest first. A very long list is cut off. */
    public List<Turn> turns() {
        return List.copyOf(turns);
    }

    @Override
    public void resuming(SimThread thread) {
        long now = kernel.now();
        if (now >= toNanos || now < fromNanos) return;
        if (thread.node() == kernel.defaultNode() || turns.size() >= MAX_TURNS) return;
        boolean continues = !turns.isEmpty()
                && turns.getLast().thread() == thread.tid()
                && now - turns.getLast().toNanos() <= MAX_GAP_NANOS;
        Turn turn = continues
                ? turns.removeLast()
                : new Turn(now, now, thread.node().name(), thread.tid(), thread.readName(), 0, "");
        turns.add(turn.continued(now, thread));
    }
}
