package simulation.kernel;

import java.util.ArrayDeque;
import java.util.Deque;

/** The calls that wait for one event, the oldest first. */
public final class WaitQueue {
    final Deque<Wait> waits = new ArrayDeque<>(1);

    public void wakeAll() {
        while (!waits.isEmpty()) waits.getFirst().wake();
    }

    public boolean isEmpty() {
        return waits.isEmpty();
    }
}
