package crash.cause;

import crash.cause.Cause.Mechanism;
import crash.record.Event;
import crash.state.Failure;
import crash.state.Worker.Depth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the calls between which a kill fails. */
record KillDiagnosis<P>(Trials<P> trials, Failure<P> failure, Depth depth) {
    CrashFinding<P> finding() {
        Timeline timeline = Timeline.of(failure.state().run());
        List<Integer> points = timeline.crashPoints();
        int seen = Boundary.bisect(points, point -> point <= failure.state().position()) - 1;
        int first = seen - Boundary.gallop(points.subList(0, seen).reversed(), this::fails);
        if (first == 0) return CrashFinding.undiagnosed(failure, depth);
        int end = seen + 1 + Boundary.gallop(points.subList(seen + 1, points.size()), this::fails);

        Step opening = timeline.callAt(points.get(first));
        Optional<Step> next = points.stream().skip(end).findFirst().map(timeline::callAt);
        int last = next.map(step -> step.position() - 1)
                .orElse(timeline.steps().getLast().position());
        // any later work may happen to repair an early acknowledgement
        Optional<Step> closing = next.filter(step -> step.isCall() && opening.isCall());
        var explanation = new Explanation(
                Sentences.interrupted(opening, closing),
                Stream.concat(Stream.of(opening), closing.stream()).toList(),
                Optional.of(new Explanation.Window(points.get(first), last)),
                Optional.empty());
        // the step that repairs a write depends on the workload
        String repair = opening.isWrite() ? "" : closing.map(Step::pattern).orElse("");
        var cause = new Cause(Mechanism.INTERRUPTED, patternOf(opening, timeline), repair);
        return new CrashFinding<>(cause, killAt(points.get(first)).orElse(failure), depth, explanation, 1);
    }

    /** It has the cause of a power loss that tears the same write. */
    CrashFinding<P> withinWrite() {
        Timeline timeline = Timeline.of(failure.state().run());
        Step write = timeline.at(failure.state().position());
        var lost = new LostCall(write, ((Event.Call) write.event()).op(), true);
        var explanation =
                new Explanation(Sentences.endedEarly(write), List.of(write), Optional.empty(), Optional.empty());
        return new CrashFinding<>(LossDiagnosis.cause(timeline, lost, write), failure, depth, explanation, 1);
    }

    /** Creation, recovery and normal work write to the same files, but by different code. */
    private static String patternOf(Step opening, Timeline timeline) {
        if (!opening.isCall()) return Timeline.ACKNOWLEDGEMENT;
        boolean isStarting = opening.activity().equals(timeline.at(0).activity());
        return opening.pattern() + (opening.isWrite() && isStarting ? " (" + opening.activity() + ")" : "");
    }

    private boolean fails(int position) {
        return killAt(position).isPresent();
    }

    private Optional<Failure<P>> killAt(int position) {
        return trials.similarFailure(CrashVariants.kill(failure.state().run(), position), depth, failure);
    }
}
