package load;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The phases of a load so far; new ones are begun by any thread, and looked up by those that send. */
final class Phases {
    private final List<Phase> all = new CopyOnWriteArrayList<>();

    Phases(Phase first) { begin(first); }

    void begin(Phase next) { all.add(next); }

    List<Phase> all() { return List.copyOf(all); }

    long fromNanos(int index) { return all.get(index).fromNanos(); }

    /**
     * Whose a request is that fell due and was answered then: the disturbed phase among those it touched, else the one in
     * which it fell due.
     */
    int of(long dueNanos, long doneNanos) {
        int index = at(dueNanos);
        for (int i = index; i < all.size() && all.get(i).fromNanos() <= doneNanos; i++) if (all.get(i).disturbed()) return i;
        return index;
    }

    /** Which one it is at a time. */
    int at(long nanos) {
        int index = all.size() - 1;
        while (index > 0 && all.get(index).fromNanos() > nanos) index--;
        return index;
    }
}
