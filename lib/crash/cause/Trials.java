package crash.cause;

import com.google.common.base.Stopwatch;
import crash.state.Appearance;
import crash.state.CrashState;
import crash.state.Failure;
import crash.state.Subject;
import crash.state.Violation;
import crash.state.Worker;
import crash.state.Worker.Depth;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kit.Processors;
import kit.Symptom;

/** The checks of one diagnosis. It remembers their results, and refuses further ones beyond a budget. */
final class Trials<P> {
    /** A failing check that takes this long is probably a recovery that hangs. */
    private static final Duration SLOW = Duration.ofMillis(2500);

    private static final int MAX_SLOW_FAILURES = 3;
    /** A diagnosis may outlast the search by this time, since a cut one cannot tell a known cause from a new one. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    /** Promises change only at marks and outputs. */
    private record Key(Appearance appearance, int lastMark, Depth depth) {
        static Key of(CrashState<?> state, Depth depth, Subject<?> subject) {
            Timeline timeline = Timeline.of(state.run());
            int mark = state.position();
            while (timeline.at(mark).isCall()) mark--;
            return new Key(
                    Appearance.of(state, state.image(), subject),
                    timeline.at(mark).number(),
                    depth);
        }
    }

    private final Subject<P> subject;
    private final Worker<P> worker;
    private final BooleanSupplier isOver;
    private final Map<Key, List<Violation>> results = new HashMap<>();
    private final Stopwatch overtime = Stopwatch.createUnstarted();
    private int checksLeft;
    private int slowFailuresLeft = MAX_SLOW_FAILURES;
    private boolean cutShort;

    Trials(Subject<P> subject, Worker<P> worker, int maxChecks, BooleanSupplier isOver) {
        this.subject = subject;
        this.worker = worker;
        this.checksLeft = maxChecks;
        this.isOver = isOver;
    }

    /** Whether one bug is likely to give both violations. */
    static boolean areAlike(Violation one, Violation other) {
        Symptom.Family family = one.counterexample().symptom().family();
        return one.check().equals(other.check())
                || (family != Symptom.Family.NONE
                        && family == other.counterexample().symptom().family());
    }

    /** The violation that resembles the wanted one most. */
    static Optional<Violation> closest(List<Violation> seen, Violation wanted) {
        String anomaly = wanted.counterexample().symptom().anomaly();
        return seen.stream()
                .max(Comparator.comparing((Violation it) -> areAlike(it, wanted))
                        .thenComparing(it -> it.check().equals(wanted.check()))
                        .thenComparing(
                                it -> it.counterexample().symptom().anomaly().equals(anomaly)));
    }

    void stopAtFirstSlowFailure() {
        slowFailuresLeft = Math.min(slowFailuresLeft, 1);
    }

    void remember(Failure<P> failure, Depth depth) {
        results.put(Key.of(failure.state(), depth, subject), List.of(failure.violation()));
    }

    /** Any failure of a state, preferably one like the given failure. */
    Optional<Failure<P>> anyFailure(CrashState<P> state, Depth depth, Failure<P> like) {
        return closest(violations(state, depth), like.violation()).map(it -> new Failure<>(state, it));
    }

    /** Ignores failures of other checks, so that a reduction does not slip to another bug. */
    Optional<Failure<P>> similarFailure(CrashState<P> state, Depth depth, Failure<P> like) {
        return anyFailure(state, depth, like).filter(it -> areAlike(it.violation(), like.violation()));
    }

    /** Whether a check was refused, so that its state only seemed to pass. */
    boolean wasCutShort() {
        return cutShort;
    }

    private List<Violation> violations(CrashState<P> state, Depth depth) {
        if (!subject.kinds(state.run().plan()).contains(state.crash().kind())) return List.of();
        Key key = Key.of(state, depth, subject);
        if (results.containsKey(key)) return results.get(key);
        if (!overtime.isRunning() && isOver.getAsBoolean()) overtime.start();
        cutShort = checksLeft <= 0 || slowFailuresLeft <= 0 || exceeds(overtime, GRACE);
        if (cutShort) return List.of();
        checksLeft--;
        Stopwatch watch = Stopwatch.createStarted();
        List<Violation> seen = worker.check(List.of(state), depth).stream()
                .map(Failure::violation)
                .toList();
        if (!seen.isEmpty() && exceeds(watch, SLOW)) slowFailuresLeft--;
        results.put(key, seen);
        return seen;
    }

    /** A busy machine must not change a signature. */
    private static boolean exceeds(Stopwatch watch, Duration limit) {
        return Processors.unstretched(watch.elapsed()).compareTo(limit) > 0;
    }
}
