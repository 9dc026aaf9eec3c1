package history.linear;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The operations on one object that has a {@link Model}. Where the model leaves a choice, all that may be the case are one state of the
 * search, so that each operation has one next state. Each is looked up in the model once.
 */
final class ObjectHistory<S, A, R> extends Steps {
    private static final long BYTES_PER_STATE = 500;
    private static final long BYTES_PER_ENTRY = 48;
    private static final long BYTES_PER_ELEMENT = 4;
    private static final long BYTES_PER_STEP = 64;

    private record Kind<A, R>(A action, R answer, boolean ok) {}

    final Model<S, A, R> model;
    final List<Invocation<A, R>> operations;
    final Set<S> first;
    private final long startNanos;
    private final Meter meter;
    private final Map<Set<S>, Integer> numbers = new HashMap<>();
    private final List<Set<S>> states = new ArrayList<>();
    private final int[] kinds;
    private final List<Kind<A, R>> allKinds = new ArrayList<>();
    /** By kind and state. */
    private final List<Map<Integer, Integer>> steps = new ArrayList<>();
    /** The kinds that were seen to change a state. */
    private final BitSet changing = new BitSet();

    private long bytes;

    /**
     * @param sorted in the order of their calls, without those that had no effect for sure
     * @param first what it may have been at {@code startNanos}; what was called before that may have taken effect by then
     */
    ObjectHistory(Model<S, A, R> model, List<Invocation<A, R>> sorted, Set<S> first, long startNanos, Meter meter) {
        super(sorted.size());
        this.model = model;
        this.first = first;
        this.startNanos = startNanos;
        this.meter = meter;
        operations = sorted;
        kinds = new int[size()];
        number(first);
        Map<Kind<A, R>, Integer> known = new HashMap<>();
        for (int i = 0; i < size(); i++) {
            Invocation<A, R> o = sorted.get(i);
            calls[i] = o.callNanos();
            ends[i] = early(i) ? Long.MAX_VALUE : o.endNanos(); // no matter when it does
            var kind = new Kind<>(o.action(), o.answer(), o.outcome() == Outcome.OK);
            kinds[i] = known.computeIfAbsent(kind, k -> {
                allKinds.add(k);
                steps.add(new HashMap<>(2));
                return allKinds.size() - 1;
            });
        }
    }

    /** The same, less some operations. */
    ObjectHistory<S, A, R> of(List<Invocation<A, R>> some) {
        return new ObjectHistory<>(model, some, first, startNanos, meter);
    }

    private int number(Set<S> state) {
        Integer known = numbers.get(state);
        if (known != null) return known;
        if (!states.isEmpty()) { // the first one is free
            reserve(state.stream().mapToLong(ObjectHistory::estimatedBytes).sum());
            meter.look(); // a state may be large
        }
        numbers.put(state, states.size()); // only now: another search goes on after one has exhausted its budget
        states.add(state);
        return states.size() - 1;
    }

    private void reserve(long more) {
        meter.holds(bytes + more);
        bytes += more;
    }

    private static long estimatedBytes(Object state) {
        return BYTES_PER_STATE
                + switch (state) {
                    case List<?> list -> BYTES_PER_ELEMENT * list.size();
                    case Collection<?> set -> BYTES_PER_ENTRY * set.size();
                    case Map<?, ?> map -> BYTES_PER_ENTRY * map.size();
                    case CharSequence text -> (long) text.length();
                    case null, default -> 0L;
                };
    }

    /** After a search: the answered operations that changed the state. */
    List<Invocation<A, R>> acknowledgedWrites() {
        return IntStream.range(0, size())
                .filter(i -> changing.get(kinds[i]) && allKinds.get(kinds[i]).ok())
                .mapToObj(operations::get)
                .toList();
    }

    @Override
    long next(int i, long state) {
        int kind = kinds[i];
        int from = (int) state;
        Integer known = steps.get(kind).get(from);
        if (known != null) return known;
        Set<S> after = after(allKinds.get(kind), states.get(from));
        int next = after.isEmpty() ? (int) ILLEGAL : number(after);
        reserve(BYTES_PER_STEP);
        steps.get(kind).put(from, next);
        if (next != ILLEGAL && next != from) changing.set(kind);
        return next;
    }

    private Set<S> after(Kind<A, R> kind, Set<S> from) {
        Set<S> after = new LinkedHashSet<>();
        for (S state : from) after.addAll(after(kind, state));
        return after;
    }

    private Collection<S> after(Kind<A, R> kind, S state) {
        return kind.answer() != null
                ? model.after(state, kind.action(), kind.answer())
                : model.step(state, kind.action()).stream().map(Effect::state).toList();
    }

    /** Whether it was called before {@code startNanos}. */
    boolean early(int i) {
        return calls[i] < startNanos;
    }

    /** What the object may be in this state of the search. */
    Set<S> possible(long state) {
        return states.get((int) state);
    }

    /** Whether this operation changes nothing in any state that was met, so that the rest can be judged without it. */
    boolean looked(Invocation<A, R> o) {
        var kind = new Kind<>(o.action(), o.answer(), o.outcome() == Outcome.OK);
        return states.stream()
                .flatMap(Set::stream)
                .distinct()
                .allMatch(state -> Collections.singleton(state).containsAll(after(kind, state)));
    }

    @Override
    Outlook outlook() {
        return new Outlook() {
            @Override
            Object effect(int i) {
                return kinds[i];
            }
        };
    }
}
