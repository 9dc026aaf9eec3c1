package simulation.io;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Memory;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** An epoll instance. As in Linux, a signal makes a file a candidate, and its readiness is checked on delivery. */
final class Epoll extends VirtualFile {
    static final int ADD = 1;
    static final int DELETE = 2;
    static final int MODIFY = 3;

    /** Linux promises to wake "one or more" of the exclusive waiters. The simulator wakes all. */
    static final int EXCLUSIVE = 1 << 28;

    static final int ONE_SHOT = 1 << 30;
    static final int EDGE_TRIGGERED = 1 << 31;
    static final int EVENT_BYTES = 12;

    private static final int MAX_NESTED_EPOLLS = 5;

    private final Set<Interest> registered = new LinkedHashSet<>();
    private final Deque<Interest> candidates = new ArrayDeque<>();

    /** The registration of a file under one descriptor number. */
    final class Interest {
        private final OpenFile file;
        private final int descriptor;
        private int mask;
        private long data;
        private boolean isCandidate;

        private Interest(OpenFile file, int descriptor) {
            this.file = file;
            this.descriptor = descriptor;
        }

        private Epoll owner() {
            return Epoll.this;
        }

        boolean isExclusive() {
            return (mask & EXCLUSIVE) != 0;
        }

        void arm(SimThread caller, int events, long userData) {
            mask = events | Events.UNMASKABLE;
            data = userData;
            if (!isCandidate) signal(file.readiness(caller));
        }

        void signal(int events) {
            if ((events & mask) == 0) return;
            if (!isCandidate) enqueue();
            owner().signal(Events.READABLE);
        }

        private void enqueue() {
            isCandidate = true;
            candidates.addLast(this);
        }

        void remove() {
            if (isCandidate) candidates.remove(this);
            registered.remove(this);
            file.interests.remove(this);
        }
    }

    /** Returns null if the file is not registered under this number. */
    Interest find(OpenFile file, int descriptor) {
        for (Interest interest : file.interests)
            if (interest.owner() == this && interest.descriptor == descriptor) return interest;
        return null;
    }

    Interest add(OpenFile file, int descriptor) {
        if (file instanceof Epoll inner && levelsAbove() + inner.levelsBelow(this) > MAX_NESTED_EPOLLS)
            throw new ErrnoException(Errno.ELOOP);
        var interest = new Interest(file, descriptor);
        registered.add(interest);
        file.interests.add(interest);
        return interest;
    }

    private int levelsAbove() {
        int levels = 0;
        for (Interest interest : interests)
            levels = Math.max(levels, interest.owner().levelsAbove());
        return levels + 1;
    }

    private int levelsBelow(Epoll newParent) {
        if (this == newParent) throw new ErrnoException(Errno.ELOOP);
        int levels = 0;
        for (Interest interest : registered)
            if (interest.file instanceof Epoll inner) levels = Math.max(levels, inner.levelsBelow(newParent));
        return levels + 1;
    }

    /** Writes events to the thread's memory, and returns their number. A bad address loses none. */
    int deliver(SimThread thread, long address, int limit) {
        if (candidates.isEmpty()) return 0;
        ByteBuffer events = Memory.struct(Math.min(limit, candidates.size()) * EVENT_BYTES);
        for (var rest = candidates.iterator(); rest.hasNext() && events.hasRemaining(); ) {
            Interest interest = rest.next();
            int ready = interest.file.readiness(thread) & interest.mask;
            if (ready == 0) {
                interest.isCandidate = false;
                rest.remove();
            } else {
                events.putInt(ready).putLong(interest.data);
            }
        }
        int count = events.position() / EVENT_BYTES;
        if (count > 0) thread.memory().write(address, events.flip());
        for (int i = 0; i < count; i++) {
            Interest delivered = candidates.removeFirst();
            delivered.isCandidate = false;
            if ((delivered.mask & ONE_SHOT) != 0) delivered.mask = 0;
            else if ((delivered.mask & EDGE_TRIGGERED) == 0) delivered.enqueue();
        }
        return count;
    }

    String describeWait() {
        return WaitNames.eventOn(registered.stream().map(it -> it.file).toList());
    }

    @Override
    public String name() {
        return "an epoll";
    }

    @Override
    public int readiness(SimThread asker) {
        while (!candidates.isEmpty()) {
            Interest first = candidates.getFirst();
            if ((first.file.readiness(asker) & first.mask) != 0) return Events.READABLE;
            candidates.removeFirst().isCandidate = false;
        }
        return 0;
    }

    @Override
    protected void closed() {
        candidates.clear();
        List.copyOf(registered).forEach(Interest::remove);
    }

    @Override
    protected SavedFile save() {
        return thread -> thread.emulate(Sys.EPOLL_CREATE1);
    }

    /** An interest at a checkpoint. The epoll and the file are given by their numbers among the saved files. */
    record SavedInterest(int epoll, int file, int descriptor, int mask, long data, boolean isCandidate) {
        void restore(IntFunction<OpenFile> files) {
            Interest interest = ((Epoll) files.apply(epoll)).add(files.apply(file), descriptor);
            interest.mask = mask;
            interest.data = data;
            if (isCandidate) interest.enqueue();
        }
    }

    /** A file without a number has been closed. */
    List<SavedInterest> saveInterests(Map<OpenFile, Integer> numbers) {
        return registered.stream()
                .filter(it -> numbers.containsKey(it.file))
                .map(it -> new SavedInterest(
                        numbers.get(this), numbers.get(it.file), it.descriptor, it.mask, it.data, it.isCandidate))
                .toList();
    }
}
