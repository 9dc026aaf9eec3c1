package crash.cause;

import crash.cause.Cause.Mechanism;
import crash.state.CrashState;
import crash.state.Failure;
import crash.state.Run;
import crash.state.Worker.Depth;
import disk.CrashKind;
import disk.Loss;
import java.util.List;
import java.util.Optional;

/** Finds the cause of one failure. It tries the simplest explanation first, and stops early at a known cause. */
record CrashDiagnosis<P>(Trials<P> trials, List<KnownCause<P>> known) {
    /** A repeat has a known cause, and the explanation of another state. */
    record Outcome<P>(CrashFinding<P> finding, boolean isRepeat) {}

    static boolean isOfRun(Failure<?> failure) {
        CrashState<?> state = failure.state();
        return state.crash().kind() == CrashKind.KILL
                && state.position() == state.run().recording().lastPosition()
                && state.run().violations().contains(failure.violation());
    }

    Outcome<P> of(Failure<P> failure, Depth depth) {
        if (isOfRun(failure))
            return ofOrigin(failure).or(() -> ofFinalState(failure)).orElseGet(() -> ofRun(failure, depth));
        trials.remember(failure, depth);
        if (known.stream().anyMatch(cause -> cause.resembles(failure, depth))) trials.stopAtFirstSlowFailure();
        if (depth == Depth.WRITE) {
            Optional<Failure<P>> onRead = trials.similarFailure(failure.state(), Depth.READ, failure);
            if (onRead.isPresent()) return of(onRead.get(), Depth.READ);
        }
        return failure.state().crash().kind() == CrashKind.KILL ? ofKill(failure, depth) : ofPowerLoss(failure, depth);
    }

    /** An earlier crash may have done damage that shows only after further writes. */
    private Optional<Outcome<P>> ofOrigin(Failure<P> failure) {
        return failure.state()
                .run()
                .origin()
                .flatMap(origin -> trials.anyFailure(origin, Depth.WRITE, failure))
                .map(earlier -> of(earlier, Depth.WRITE));
    }

    /** A recovered run may have failed because of its files, which then show the call that spoiled them. */
    private Optional<Outcome<P>> ofFinalState(Failure<P> failure) {
        return failure.state()
                .run()
                .origin()
                .flatMap(_ -> trials.similarFailure(failure.state(), Depth.READ, failure))
                .map(kill -> ofKill(kill, Depth.READ))
                .filter(outcome -> outcome.finding().cause().mechanism().hasCalls());
    }

    private Outcome<P> ofRun(Failure<P> failure, Depth depth) {
        Cause cause = Cause.bySymptom(Mechanism.FAILED_RUN, failure.violation());
        var explanation = Explanation.withoutCalls(Sentences.failedRun(failure.state()));
        return new Outcome<>(new CrashFinding<>(cause, failure, depth, explanation, 1), false);
    }

    private Outcome<P> ofKill(Failure<P> failure, Depth depth) {
        for (KnownCause<P> cause : known)
            if (cause.hasShown(failure, depth) && cause.hasWindowAround(failure.state()))
                return repeat(cause, failure, depth);
        if (failure.state().crash().isWithinWrite()) return ofKillWithinWrite(failure, depth);
        return ofOrigin(failure).orElseGet(() -> conclude(new KillDiagnosis<>(trials, failure, depth).finding()));
    }

    /** The write is to blame only if a kill just before it and one just after it do no harm. */
    private Outcome<P> ofKillWithinWrite(Failure<P> failure, Depth depth) {
        CrashState<P> state = failure.state();
        for (int position : List.of(state.position() - 1, state.position())) {
            Optional<Failure<P>> whole = trials.anyFailure(CrashVariants.kill(state.run(), position), depth, failure);
            if (whole.isPresent()) return ofKill(whole.get(), depth);
        }
        return ofOrigin(failure).orElseGet(() -> conclude(new KillDiagnosis<>(trials, failure, depth).withinWrite()));
    }

    private Outcome<P> ofPowerLoss(Failure<P> seen, Depth depth) {
        Failure<P> failure = seen;
        for (KnownCause<P> cause : known) {
            List<Loss> suspects = cause.hasShown(failure, depth) ? cause.lossesIn(failure.state()) : List.of();
            if (suspects.isEmpty()) continue;
            // a state that still fails without the known losses has a second cause
            var rest = trials.similarFailure(CrashVariants.restoring(failure.state(), suspects), depth, failure);
            if (rest.isEmpty()) return repeat(cause, failure, depth);
            failure = rest.get();
        }
        Failure<P> unexplained = failure;
        return asKill(failure, depth)
                .or(() -> ofOrigin(unexplained))
                .orElseGet(() -> ofReduced(new LossReduction<>(trials, unexplained, depth).reduce(), depth));
    }

    private Outcome<P> ofReduced(Failure<P> failure, Depth depth) {
        List<LostCall> lost = Timeline.lostBy(failure.state());
        if (lost.isEmpty()) return conclude(CrashFinding.undiagnosed(failure, depth));
        // the power loss may only have gone back to a moment at which a kill fails, too
        Step first = lost.getFirst().step();
        Run<P> run = failure.state().chain().get(first.run()).run();
        return trials.similarFailure(CrashVariants.kill(run, first.position() - 1), depth, failure)
                .map(kill -> ofKill(kill, depth))
                .or(() -> asKill(failure, depth))
                .or(() -> inPlaceOfKill(failure, first, depth))
                .orElseGet(() -> conclude(LossDiagnosis.of(failure, lost).finding(depth)));
    }

    /** A recovery is not to blame for a loss that would have failed before it. */
    private Optional<Outcome<P>> inPlaceOfKill(Failure<P> failure, Step lost, Depth depth) {
        return failure.state()
                .run()
                .origin()
                .filter(kill -> lost.run() < kill.chain().size())
                .flatMap(kill -> CrashVariants.earlier(failure.state(), kill.run(), kill.position()))
                .flatMap(state -> trials.similarFailure(state, depth, failure))
                .map(earlier -> ofPowerLoss(earlier, depth));
    }

    private Optional<Outcome<P>> asKill(Failure<P> failure, Depth depth) {
        return trials.anyFailure(
                        CrashVariants.kill(
                                failure.state().run(), failure.state().position()),
                        depth,
                        failure)
                .map(kill -> ofKill(kill, depth));
    }

    /** The calls of a diagnosis that was cut short are a guess, which is not enough for a new cause. */
    private Outcome<P> conclude(CrashFinding<P> finding) {
        if (!trials.wasCutShort()) return new Outcome<>(finding, false);
        for (KnownCause<P> cause : known)
            if (cause.explains(finding.state())) return repeat(cause, finding.failure(), finding.depth());
        return new Outcome<>(CrashFinding.undiagnosed(finding.failure(), finding.depth()), false);
    }

    private Outcome<P> repeat(KnownCause<P> cause, Failure<P> failure, Depth depth) {
        return new Outcome<>(cause.finding().shownBy(failure, depth), true);
    }
}
