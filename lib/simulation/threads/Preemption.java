package simulation.threads;

/**
 * A period of virtual time in which one thread was kept from running.
 *
 * @param id stays the same when preemptions at other places are dropped
 * @param place the function that the thread had entered, or its system call
 */
public record Preemption(
        String id, long atNanos, long nanos, String node, int thread, String threadName, String place) {

    Preemption endedAt(long time) {
        return new Preemption(id, atNanos, time - atNanos, node, thread, threadName, place);
    }

    @Override
    public String toString() {
        return "thread " + thread + " (" + threadName + ") at " + place;
    }
}
