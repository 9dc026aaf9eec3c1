package hunt.model;

import cluster.Wait.Seen;
import history.linear.Outcome;
import hunt.Round;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import search.Dice;
import workload.Caller;
import workload.ClientGroup;
import workload.Connector;
import workload.Event;
import workload.Op;
import workload.WorkloadRunner;

/**
 * Spreads the operations of a round over independent objects, so that each history stays decidable. The cost of the
 * search is exponential in an object's open writes: those that are pending or of unknown outcome. An object that has
 * enough of them, or enough writes in all, is only read, and a new one takes its place.
 */
public final class ObjectPool<C> {
    public static final int DEFAULT_WRITES = 50;
    public static final int DEFAULT_OPEN_WRITES = 4;
    private static final int WIDENING_PERCENT = 20;
    private static final int OLD_READ_PERCENT = 20;

    private final Round round;
    private final String prefix;
    /** The number of objects that take writes side by side. */
    private final int width;

    private final List<Entry> objects = new ArrayList<>();
    private final List<Entry> writable = new ArrayList<>();
    private Operations<C> setUp = (_, _) -> List.of();
    private int maxWrites = DEFAULT_WRITES;
    private int maxOpenWrites = DEFAULT_OPEN_WRITES;
    private boolean single;
    private int created;

    /** Makes operations on the object of this name. */
    @FunctionalInterface
    public interface Operations<C> {
        List<? extends Op<C, ?>> on(String object, Dice dice);
    }

    private static final class Entry {
        final String name;
        int writes;
        int openWrites;

        Entry(String name) {
            this.name = name;
        }
    }

    /** The names of the objects consist of the round's name, this word and a number. */
    public ObjectPool(Round round, String word) {
        this.round = round;
        prefix = round.name() + word;
        width = switch (round.load()) {
            case HOT_KEY -> 1;
            case LIGHT, SLOW_CONSUMERS -> 3;
            case SATURATED, GROWTH -> 8;
        };
    }

    /** Sends these operations to each new object. If one does not succeed, the object is never used. */
    public ObjectPool<C> setUpBy(Operations<C> operations) {
        setUp = operations;
        return this;
    }

    /** Changes how many writes an object takes, and how many of them may be open. */
    public ObjectPool<C> limitedTo(int writes, int openWrites) {
        maxWrites = writes;
        maxOpenWrites = openWrites;
        return this;
    }

    /** Uses one object without limits. One operation must succeed before clients run side by side. */
    public ObjectPool<C> single() {
        single = true;
        return limitedTo(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** Sends a write to one of the objects, unless the set-up of a new one fails. */
    public void write(Caller<C> caller, Function<String, ? extends Op<C, ?>> operation) {
        reserve(caller.dice()).or(() -> create(caller, true)).ifPresent(object -> {
            Op<C, ?> write = operation.apply(object.name);
            if (send(caller, write).outcome() != Outcome.UNKNOWN) settle(object);
        });
    }

    /** Sends a read, mostly to an object in use. */
    public void read(Caller<C> caller, Function<String, ? extends Op<C, ?>> operation) {
        readable(caller.dice()).or(() -> create(caller, false)).ifPresent(object -> {
            Op<C, ?> read = operation.apply(object.name);
            send(caller, read);
        });
    }

    private <R> Event<?, R> send(Caller<C> caller, Op<C, R> operation) {
        return caller.send(operation);
    }

    /** Returns the first operation that did not succeed. The later ones are not sent. */
    private Optional<Event<?, ?>> sendAll(Caller<C> caller, Operations<C> operations, String object) {
        for (Op<C, ?> operation : operations.on(object, caller.dice())) {
            Event<?, ?> event = send(caller, operation);
            if (!event.ok()) return Optional.of(event);
        }
        return Optional.empty();
    }

    private List<Entry> inUse() {
        return writable.stream()
                .filter(object -> object.openWrites < maxOpenWrites)
                .limit(width)
                .toList();
    }

    private synchronized Optional<Entry> reserve(Dice dice) {
        List<Entry> candidates = inUse();
        boolean widens = !single && candidates.size() < width && dice.chance(WIDENING_PERCENT);
        return candidates.isEmpty() || widens ? Optional.empty() : Optional.of(countWrite(dice.oneOf(candidates)));
    }

    private Entry countWrite(Entry object) {
        object.openWrites++;
        if (++object.writes == maxWrites) writable.remove(object);
        return object;
    }

    private synchronized void settle(Entry object) {
        object.openWrites--;
    }

    private synchronized Optional<Entry> readable(Dice dice) {
        if (objects.isEmpty()) return Optional.empty();
        List<Entry> current = inUse();
        return Optional.of(dice.oneOf(current.isEmpty() || dice.chance(OLD_READ_PERCENT) ? objects : current));
    }

    private Optional<Entry> create(Caller<C> caller, boolean forWrite) {
        var object = new Entry(nextName());
        if (sendAll(caller, setUp, object.name).isPresent()) return Optional.empty();
        synchronized (this) {
            objects.add(object);
            writable.add(object);
            return Optional.of(forWrite ? countWrite(object) : object);
        }
    }

    /** Padded, so that no name is a prefix of another. */
    private synchronized String nextName() {
        return String.format(Locale.ROOT, "%s%06d", prefix, single ? 1 : ++created);
    }

    /** The objects whose set-up succeeded. */
    public synchronized List<String> names() {
        return objects.stream().map(object -> object.name).toList();
    }

    /** Makes the final reads of each object at every node, and repeats them until at least one node has answered. */
    public void readBack(WorkloadRunner runner, Connector<C> connector, List<Integer> nodes, Operations<C> reads) {
        Set<String> unread = new ConcurrentSkipListSet<>(names());
        var lastError = new AtomicReference<>("");
        round.await("each object is read after the faults", () -> {
            List<String> due = List.copyOf(unread);
            runner.runOnce(ClientGroup.readers("final", connector, nodes, caller -> {
                for (String object : due) {
                    Optional<Event<?, ?>> failure = sendAll(caller, reads, object);
                    if (failure.isPresent()) {
                        lastError.set(failure.get() + ": " + failure.get().error());
                        return;
                    }
                    unread.remove(object);
                }
            }));
            return Seen.when(unread.isEmpty(), unread.size() + " are unread; " + lastError.get());
        });
    }
}
