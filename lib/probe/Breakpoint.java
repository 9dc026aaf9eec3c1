package probe;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the thread that makes the Nth call of any of its functions, until it is released. It is hit at most once. */
final class Breakpoint {
    final Set<String> functions = ConcurrentHashMap.newKeySet();
    final int call;
    private int calls;
    private String hit;
    private volatile boolean released;

    Breakpoint(int call) {
        this.call = call;
    }

    synchronized boolean awaits(String function) {
        return hit == null && !released && functions.contains(function);
    }

    /** Returns whether this call is the hit. */
    synchronized boolean count(String function) {
        if (++calls == call) hitAt(function);
        return calls == call;
    }

    synchronized void hitAt(String function) {
        if (hit == null) hit = function;
    }

    synchronized Optional<String> hit() {
        return Optional.ofNullable(hit);
    }

    void release() {
        released = true;
    }

    boolean isReleased() {
        return released;
    }
}
