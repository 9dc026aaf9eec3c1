package systems.quorum;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kit.ClientThreads;
import kit.Unchecked;

/** Clients that write at a steady pace until they are stopped, and the times of their acknowledgements. */
public abstract class SteadyLoad {
    protected final long startNanos = System.nanoTime();
    protected volatile boolean stopped;
    protected final List<Thread> clients = new ArrayList<>();
    private int acked;
    private long ackedNanos = startNanos;
    private long gapNanos;
    private volatile long stopNanos;

    protected final void begin(String name, Runnable client) {
        clients.add(Thread.ofPlatform().daemon().name(name).start(ClientThreads.workload(client)));
    }

    protected final synchronized void countAck() {
        long now = System.nanoTime();
        gapNanos = Math.max(gapNanos, now - ackedNanos);
        ackedNanos = now;
        acked++;
    }

    /** Stops the clients, and waits so long for each. */
    protected final void end(Duration limit) {
        if (!stopped) stopNanos = System.nanoTime();
        stopped = true;
        clients.forEach(client -> Unchecked.await(() -> client.join(limit)));
    }

    /** Writes acknowledged so far. */
    public synchronized int acked() {
        return acked;
    }

    /** The longest time without an acknowledged write. */
    public synchronized Duration longestGap() {
        return Duration.ofNanos(Math.max(gapNanos, (stopped ? stopNanos : System.nanoTime()) - ackedNanos));
    }
}
