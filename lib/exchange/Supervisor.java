package exchange;

import fault.BreakableNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Restarts the callers that a fault has killed, or that exit because of it, as systemd or Kubernetes would. */
final class Supervisor implements AutoCloseable {
    private static final long POLL_MS = 10;

    private final Trap trap;
    private final List<BreakableNode> callers;
    private final Set<BreakableNode> restarted = new HashSet<>();
    private final List<BreakableNode> starting = new ArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().factory());

    Supervisor(Trap trap, List<BreakableNode> callers) {
        this.trap = trap;
        this.callers = callers;
        callers.forEach(node -> node.process().mayExit());
        var _ = timer.scheduleWithFixedDelay(this::restart, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
    }

    /** One fault excuses one exit of each caller. */
    private synchronized void restart() {
        if (trap.effect().isEmpty()) return;
        for (BreakableNode node : callers)
            if (!node.runs() && restarted.add(node)) {
                node.launch();
                starting.add(node);
            }
    }

    synchronized void awaitCallers() {
        restart();
        starting.forEach(BreakableNode::awaitReady);
        starting.clear();
    }

    /** A caller may be slow to exit after the fault. Its one exit stays excused until {@link #endRun}. */
    @Override
    public void close() {
        timer.close();
        requireRunning(trap.effect().isPresent() ? restarted : callers);
    }

    void endRun() {
        requireRunning(callers);
    }

    private static void requireRunning(Collection<BreakableNode> nodes) {
        nodes.stream()
                .filter(BreakableNode::runs)
                .forEach(node -> node.process().mustRun());
    }
}
