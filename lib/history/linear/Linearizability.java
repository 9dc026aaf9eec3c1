package history.linear;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kit.Evidence;

/**
 * Decides whether a history is linearizable (Herlihy and Wing, "Linearizability: a correctness condition for concurrent objects",
 * TOPLAS 1990), key by key, and says why where it is not. Each verdict on a key comes from {@link ZoneCheck} or {@link Sweep}; that on a
 * few operations is checked by {@link WingGongLowe}, which shares no idea with them. Parts of batches, which concern several keys,
 * are judged by {@link CheapChecks}.
 */
public final class Linearizability {
    private static final int SECOND_OPINION_OPERATIONS = 200;
    private static final int LONGEST_ARGUMENT = 12;
    private static final Duration SECOND_OPINION = Duration.ofMillis(200);

    private final History history;
    private final Meter meter;
    private final List<String> violated = new ArrayList<>();
    private KeyHistory worst;
    private Decision.Found found;
    private String undecided;

    private Linearizability(History history, Budget budget) {
        this.history = history;
        meter = new Meter(budget);
    }

    /**
     * The verdict on the whole history. A violation of any key counts more than keys that stay undecided.
     * A key on which two algorithms disagree stays undecided.
     */
    public static Judgement judge(History history, Budget budget) {
        return CheckerGuard.run(new Linearizability(history, budget)::judge, Judgement.Inconclusive::new);
    }

    private static Evidence evidence(List<Operation> all) {
        List<Operation> answered = all.stream().filter(Operation::ok).toList();
        long writes = answered.stream()
            .filter(o -> o.action().written() != null && (!o.action().conditional() || o.answer().flag())).count();
        var observations = answered.stream().filter(o -> o.action().reads() || o.answer().flag() != null);
        return new Evidence(all.size(), writes, observations.mapToLong(Operation::callNanos));
    }

    private Judgement judge() {
        Map<String, List<Operation>> keys = history.byKey();
        undecided = Decision.each(keys, meter, this::judge);
        if (worst != null) return violation();
        Finding finding = finding();
        if (finding != null) return violation(finding);
        if (undecided != null) return new Judgement.Inconclusive(undecided);
        return new Judgement.Legal(keys.size(), history.operations().size(), evidence(history.operations()));
    }

    /** What only first sight shows: a torn batch, which no key shows alone, and anything wrong with a key that stayed undecided. */
    private Finding finding() {
        if (undecided == null && history.operations().stream().allMatch(o -> o.batch() == 0)) return null;
        return CheapChecks.findings(history).stream().filter(f -> undecided != null || f.name().equals(KeySights.TORN_BATCH)).findFirst().orElse(null);
    }

    private Judgement violation(Finding f) {
        String timeline = new Timeline(f.name(), f.operations().getFirst().key(), Bar.of(f.operations()), start(), List.of(f.sentence() + ".")).html();
        return new Judgement.Violation(f.key(), f.name(), List.of("  " + f.sentence() + "."), f.operations(), timeline, List.of());
    }

    private void judge(String key, List<Operation> operations) {
        var h = new KeyHistory(operations);
        Decision.Found verdict = Decision.of(h, meter);
        if (h.size() <= SECOND_OPINION_OPERATIONS) confirm(h, verdict.linearizable());
        if (verdict.linearizable()) return;
        violated.add(key);
        if (worst != null && worst.size() <= h.size()) return;
        worst = h;
        found = verdict;
    }

    private Judgement violation() {
        KeyHistory part = new Shrinker(worst, meter).smallest(found);
        if (part.size() <= SECOND_OPINION_OPERATIONS) confirm(part, false);
        String key = part.operations.getFirst().key();
        violated.remove(key);
        var story = story(part, start(), meter);
        if (part.size() < worst.size()) story.steps.add("No other operation on this key can explain these answers.");
        List<Invocation<Action, Answer>> all = KeyModel.invocations(part.operations);
        List<Operation> told = story.operations().stream().map(o -> part.operations.get(all.indexOf(o))).toList();
        String name = Naming.of(new KeyHistory(told), history);
        String timeline = new Timeline(name, key, Bar.of(told), start(), story.steps).html();
        return new Judgement.Violation(key, name, story.lines(), told, timeline, List.copyOf(violated));
    }

    /** Tells a few operations whole, also when shrinking spent the budget; of many, as with a lock, the last ones. */
    static Explanation<?, Action, Answer> story(KeyHistory part, long startNanos, Meter left) {
        boolean few = part.size() <= LONGEST_ARGUMENT;
        Meter meter = few ? new Meter(Budget.standard()) : left;
        var model = new KeyModel(part.operations);
        var all = KeyModel.invocations(part.operations);
        var whole = new ObjectHistory<>(model, all, Set.of(model.initial()), Long.MIN_VALUE, meter);
        return new Explanation<>(whole, few, startNanos, meter);
    }

    private long start() { return history.operations().getFirst().callNanos(); }

    /** A search that takes too long is no opinion. */
    private void confirm(KeyHistory h, boolean linearizable) {
        try {
            if (new WingGongLowe(h, new Meter(meter.rest(SECOND_OPINION))).linearizable() == linearizable) return;
        } catch (Meter.Exhausted e) {
            return;
        }
        throw new IllegalStateException("two algorithms disagree whether these operations are linearizable: " + h.operations);
    }
}
