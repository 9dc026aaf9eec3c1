package workload;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import kit.ClientThreads;
import kit.SetupError;
import org.apache.commons.lang3.function.FailablePredicate;
import search.Dice;

/** The clients of a {@link ClientGroup} in a runner, and the evidence that they work. */
final class RunningGroup<C> {
    final WorkloadRunner runner;
    final ClientGroup<C> spec;
    final NodeErrors errors = new NodeErrors();

    private final Set<Caller<C>> callers = ConcurrentHashMap.newKeySet();
    private final Map<Integer, String> names = new ConcurrentHashMap<>();
    private final AtomicLong lastServedNanos = new AtomicLong(Long.MIN_VALUE);
    private volatile Throwable lastThrown;

    RunningGroup(WorkloadRunner runner, ClientGroup<C> spec) {
        this.runner = runner;
        this.spec = spec;
    }

    String clientName(int number) {
        return names.computeIfAbsent(number, _ -> spec.name + number);
    }

    int nodeOf(int number) {
        return spec.nodes.get((number - 1) % spec.nodes.size());
    }

    /** Runs work with a caller whose operations time out, and releases its connection afterwards. */
    void withCaller(int number, Dice dice, Generator<C> work) throws Exception {
        var caller = new Caller<>(this, number, dice);
        callers.add(caller);
        try {
            work.next(caller);
        } finally {
            callers.remove(caller);
            caller.release();
        }
    }

    /** Begins a turn on a connection of its own. The listener learns whether no operation threw. */
    void beginTurn(int number, Dice dice, Consumer<Boolean> onEnd) {
        begin(number, dice, Caller::takeTurn, onEnd);
    }

    void beginTurnInBacklog(int number, Dice dice, Consumer<Boolean> onEnd) {
        begin(number, dice, Caller::takeTurnInBacklog, onEnd);
    }

    private void begin(int number, Dice dice, FailablePredicate<Caller<C>, Exception> turn, Consumer<Boolean> onEnd) {
        runner.spawn(clientName(number), () -> {
            var served = new AtomicBoolean();
            withCaller(number, dice, caller -> served.set(turn.test(caller)));
            onEnd.accept(served.get());
        });
    }

    void abortAfter(Duration limit) {
        callers.forEach(caller -> caller.abortAfter(limit));
    }

    void ended(Event<? extends Op<?, ?>, ?> event) {
        if (!event.ok()) errors.add(event);
        else if (event.op().writes() || spec.role != ClientGroup.Role.WRITER)
            lastServedNanos.accumulateAndGet(event.callNanos(), Math::max);
    }

    void threw(Throwable error) {
        lastThrown = error;
    }

    /** Whether it lacks a successful operation that began after this time; for writers, a write. */
    boolean isUnservedSince(long nanos) {
        return spec.role != ClientGroup.Role.BACKGROUND && spec.count > 0 && lastServedNanos.get() < nanos;
    }

    /** Clients that meet nothing but a programming error say nothing about the server. */
    void requireNoBug() {
        Throwable error = lastThrown;
        if (lastServedNanos.get() == Long.MIN_VALUE && error != null && ClientThreads.isBug(error))
            throw new SetupError("the clients '" + spec.name + "' never succeeded: " + lastErrors(), error);
    }

    String lastErrors() {
        String text = errors.describe();
        return text.isEmpty() ? "the clients '" + spec.name + "' have no answer yet" : text;
    }
}
