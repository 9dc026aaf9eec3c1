package history.linear;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kit.Evidence;

/** Takes down what clients ask of objects that have a {@link Model}, and are told, from any thread; then judges it. Keys and values have a {@link Recorder}. */
public final class Invocations<A, R> {
    private final List<Invocation<A, R>> all = new ArrayList<>();

    /** An operation that is under way. Exactly one of its methods is called, at once when the answer is there. */
    public final class Call {
        private final int number;

        private Call(int number) {
            this.number = number;
        }

        public void ok(R answer) {
            end(number, Outcome.OK, answer);
        }

        /** It was carried out for sure; the answer tells nothing else. */
        public void done() {
            end(number, Outcome.OK, null);
        }

        /** It took no effect for sure, and never will: the request was not sent, or the answer says so. */
        public void failed() {
            end(number, Outcome.REJECTED, null);
        }

        /** No answer, or one that leaves open whether it takes effect. */
        public void unknown() {
            end(number, Outcome.UNKNOWN, null);
        }
    }

    /** To be called just before the request is sent. Every attempt is an operation of its own, also a second one on another node. */
    public synchronized Call call(String client, String node, A action) {
        all.add(new Invocation<>(client, node, action, Outcome.UNKNOWN, null, System.nanoTime(), Long.MAX_VALUE));
        return new Call(all.size() - 1);
    }

    private void end(int number, Outcome outcome, R answer) {
        long now = System.nanoTime(); // before the wait for other clients
        synchronized (this) {
            Invocation<A, R> i = all.get(number);
            if (i.returnNanos() != Long.MAX_VALUE) throw new IllegalStateException("a call ends once: " + i);
            all.set(number, new Invocation<>(i.client(), i.node(), i.action(), outcome, answer, i.callNanos(), now));
        }
    }

    /** What was done until now, in the order of the calls. What is still open has an unknown outcome. */
    public synchronized List<Invocation<A, R>> soFar() {
        return List.copyOf(all);
    }

    /** Whether some order of the operations on each object, each at a moment between its call and its return, explains every answer. */
    public <S> Judgement judge(Model<S, A, R> model, Budget budget) {
        return judge(model, soFar(), budget);
    }

    /** As above, for operations that were taken down elsewhere, in any order. */
    public static <S, A, R> Judgement judge(Model<S, A, R> model, List<Invocation<A, R>> all, Budget budget) {
        return CheckerGuard.run(
                () -> search(model, all.stream().map(o -> normalized(model, o)).toList(), budget),
                Judgement.Inconclusive::new);
    }

    private static <S, A, R> Judgement search(Model<S, A, R> model, List<Invocation<A, R>> all, Budget budget) {
        var meter = new Meter(budget);
        var effective = all.stream()
                .filter(o -> o.outcome() != Outcome.REJECTED)
                .sorted(Comparator.comparingLong(Invocation::callNanos))
                .toList();
        Map<Object, List<Invocation<A, R>>> parts = new LinkedHashMap<>();
        effective.forEach(o -> parts.computeIfAbsent(model.part(o.action()), p -> new ArrayList<>())
                .add(o));
        List<Invocation<A, R>> writes = new ArrayList<>();
        var violated = new LinkedHashMap<String, ObjectHistory<S, A, R>>();
        String undecided = Decision.each(parts, meter, (part, sorted) -> {
            var h = new ObjectHistory<>(model, sorted, Collections.singleton(model.initial()), Long.MIN_VALUE, meter);
            if (!Decision.of(h, meter).linearizable()) violated.put(part, h);
            writes.addAll(h.acknowledgedWrites());
        });
        if (violated.isEmpty() && undecided != null) return new Judgement.Inconclusive(undecided);
        if (violated.isEmpty()) return new Judgement.Legal(parts.size(), all.size(), evidence(model, all, writes));
        var shortest = violated.pollFirstEntry();
        String object = shortest.getKey();
        String name = "contradictory answers";
        List<String> others = List.copyOf(violated.keySet());
        return CheckerGuard.run(
                () -> {
                    var story = new Explanation<>(
                            shortest.getValue(), false, effective.getFirst().callNanos(), meter);
                    return new Judgement.Violation(
                            object, name, story.lines(), List.of(), story.timeline(name, object), others);
                },
                why -> new Judgement.Violation(
                        object, name, List.of("  no counterexample: " + why), List.of(), "", others));
    }

    private static <A, R> Evidence evidence(
            Model<?, A, R> model, List<Invocation<A, R>> all, List<Invocation<A, R>> writes) {
        long firstWrite = writes.stream().mapToLong(Invocation::callNanos).min().orElse(Long.MIN_VALUE);
        var observations = all.stream()
                .filter(o ->
                        o.answer() != null && model.observes(o.action(), o.answer()) && o.returnNanos() >= firstWrite);
        return new Evidence(all.size(), writes.size(), observations.mapToLong(Invocation::callNanos));
    }

    private static <A, R> Invocation<A, R> normalized(Model<?, A, R> model, Invocation<A, R> o) {
        if (o.outcome() != Outcome.OK) return o;
        return new Invocation<>(
                o.client(),
                o.node(),
                o.action(),
                o.outcome(),
                model.normalize(o.action(), o.answer()),
                o.callNanos(),
                o.returnNanos());
    }
}
