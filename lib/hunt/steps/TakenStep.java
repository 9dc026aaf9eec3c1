package hunt.steps;

import fault.kinds.FaultHandle;
import fault.kinds.FaultKinds;
import fault.kinds.FaultSyntax;
import fault.kinds.Trait;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import kit.Skipped;
import search.ScheduleStep;

/** A step of a round, and whether it hit the server. A step on several nodes has hit if it hit one of them. */
public final class TakenStep {
    private final ScheduleStep step;
    private final List<FaultHandle> faults = new CopyOnWriteArrayList<>();
    private volatile long reachedMs = Long.MAX_VALUE;
    private int begun;
    private int missed;
    private boolean hit;
    private Optional<Trigger> fired = Optional.empty();
    private Optional<Skipped> refusal = Optional.empty();

    public TakenStep(ScheduleStep written) {
        step = OptionalSteps.unwrap(written);
    }

    public ScheduleStep step() {
        return step;
    }

    public void reach() {
        reachedMs = System.currentTimeMillis();
    }

    /** The time is in milliseconds since 1970. */
    public boolean wasReachedBy(long atMs) {
        return reachedMs <= atMs;
    }

    public synchronized void begin() {
        begun++;
    }

    /** It turned out to have nothing to do, and counts as left out. */
    public synchronized void withdraw() {
        begun--;
    }

    public void add(FaultHandle fault) {
        faults.add(fault);
    }

    public synchronized void end(boolean hitServer) {
        if (hitServer) hit = true;
        else missed++;
    }

    /** Its fault turned out to be unavailable only as it was injected. */
    public synchronized void refuse(Skipped reason) {
        refusal = Optional.of(reason);
    }

    public synchronized Optional<Skipped> refusal() {
        return refusal;
    }

    /** False if it was left out, as a fault is on a node that has one already. */
    public synchronized boolean wasBegun() {
        return begun > 0;
    }

    public synchronized boolean hasHit() {
        return hit;
    }

    /** For a trigger, with the event that it has met. That is no hit, since it breaks nothing. */
    public synchronized void fire(Trigger pinned) {
        fired = Optional.of(pinned);
    }

    public synchronized boolean hasFired() {
        return fired.isPresent();
    }

    /** The step for a schedule. A fault that missed here need not hit in a replay. */
    public synchronized ScheduleStep saved() {
        if (Trigger.is(step)) return fired.map(Trigger::step).orElse(OptionalSteps.wrap(step));
        return StepSyntax.isFault(step) && missed == begun ? OptionalSteps.wrap(step) : withDrawnPoint();
    }

    /** A step on several nodes keeps the point of the first. */
    private ScheduleStep withDrawnPoint() {
        return faults.stream()
                .flatMap(fault -> fault.point().stream())
                .findFirst()
                .map(point -> FaultSyntax.withPoint(step, point))
                .orElse(step);
    }

    /**
     * Whether a process that starts before these steps meets a failpoint, or lives on into the next round.
     * The others do without the JVM agent, which triples the time of a restart.
     */
    public static boolean needsAgent(List<TakenStep> remaining) {
        return remaining.stream()
                .flatMap(taken -> FaultKinds.find(taken.step().name()).stream())
                .filter(kind -> kind.has(Trait.NEEDS_PROBE) || kind.has(Trait.RESTARTS))
                .findFirst()
                .map(Trait.NEEDS_PROBE::test)
                .orElse(true);
    }
}
