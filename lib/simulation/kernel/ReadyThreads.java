package simulation.kernel;

import java.util.ArrayList;
import java.util.List;

/**
 * Chooses the thread that runs. One runs until it blocks or its drawn time slice ends. The next is drawn uniformly, so
 * none starves. Each seed has its own longest slice, since some races need frequent switches and others long runs.
 */
final class ReadyThreads {
    /** A call has two points of preemption: before its effect and after it. */
    private static final int[] SLICE_LIMITS = {8, 32, 128};

    private final List<SimThread> threads = new ArrayList<>();
    private final RandomStream random;
    private final int sliceLimit;
    private SimThread current;
    private int pointsLeft;

    ReadyThreads(RandomStream random) {
        this.random = random;
        sliceLimit = SLICE_LIMITS[random.nextInt(SLICE_LIMITS.length)];
    }

    void set(SimThread thread, boolean isReady) {
        if (isReady == thread.isReady()) return;
        if (isReady) {
            thread.readyIndex = threads.size();
            threads.add(thread);
            return;
        }
        SimThread last = threads.removeLast();
        if (last != thread) {
            threads.set(thread.readyIndex, last);
            last.readyIndex = thread.readyIndex;
        }
        thread.readyIndex = -1;
    }

    boolean isEmpty() {
        return threads.isEmpty();
    }

    /** Passes a point of preemption. Some thread must be ready, but a policy may hold the chosen one. */
    SimThread choose() {
        SimThread drawn = draw();
        ThreadPolicy policy = drawn.node().get(ThreadPolicy.KEY);
        return policy == null ? drawn : policy.choose(drawn, threads);
    }

    private SimThread draw() {
        if (pointsLeft-- > 0 && current.isReady()) return current;
        current = threads.get(random.nextInt(threads.size()));
        pointsLeft = random.nextInt(sliceLimit);
        return current;
    }

    void endSlice() {
        pointsLeft = 0;
    }
}
