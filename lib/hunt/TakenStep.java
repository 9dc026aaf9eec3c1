package hunt;

import java.util.Optional;
import kit.Skipped;
import search.ScheduleStep;

/** A step of a round, and whether it hit the server. A step on several nodes has hit if it hit one of them. */
final class TakenStep {
    private final ScheduleStep step;
    private int begun;
    private int missed;
    private boolean hit;
    private Optional<Skipped> refusal = Optional.empty();

    TakenStep(ScheduleStep written) {
        step = OptionalSteps.unwrap(written);
    }

    ScheduleStep step() {
        return step;
    }

    synchronized void begin() {
        begun++;
    }

    synchronized void end(boolean hitServer) {
        if (hitServer) hit = true;
        else missed++;
    }

    /** Its fault turned out to be unavailable only as it was injected. */
    synchronized void refuse(Skipped reason) {
        refusal = Optional.of(reason);
    }

    synchronized Optional<Skipped> refusal() {
        return refusal;
    }

    /** False if it was left out, as a fault is on a node that has one already. */
    synchronized boolean wasBegun() {
        return begun > 0;
    }

    synchronized boolean hasHit() {
        return hit;
    }

    /** The step for a schedule. A fault that missed here need not hit in a replay. */
    synchronized ScheduleStep saved() {
        return StepSyntax.isFault(step) && missed == begun ? OptionalSteps.wrap(step) : step;
    }
}
