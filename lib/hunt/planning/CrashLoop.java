package hunt.planning;

import deploy.Deployment;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.FaultSyntax;
import fault.kinds.Trait;
import java.util.ArrayList;
import java.util.List;
import probe.NodeProbe;
import search.Dice;
import search.ScheduleStep;

/** Draws the steps of a round on a storage library: crash after crash, with no time spent while it is down. */
final class CrashLoop {
    private static final int ROUND_MS = 2500;
    private static final int MIN_RESTART_MS = 40;
    private static final int MAX_RESTART_MS = 1500;
    private static final int MIN_CRASHES = 3;
    private static final int FAILPOINT_MS = 300;
    /** The longest uptime, relative to a restart. Most rounds crash often, and some let background work finish. */
    private static final List<Integer> UPTIME_PERCENT = List.of(50, 50, 50, 100, 300, 2500);

    private final Dice dice;
    private final Deployment deployment;
    private final List<String> kinds;
    private final int restartMs;
    private final List<ScheduleStep> steps = new ArrayList<>();
    private int plannedMs;

    CrashLoop(Dice dice, Deployment deployment, List<String> kinds, long measuredRestartMs) {
        this.dice = dice;
        this.deployment = deployment;
        this.kinds = kinds;
        restartMs = Math.clamp(measuredRestartMs, MIN_RESTART_MS, MAX_RESTART_MS);
    }

    List<ScheduleStep> draw() {
        if (kinds.isEmpty()) return steps;
        int maxUptimeMs = Math.min(ROUND_MS, restartMs * dice.oneOf(UPTIME_PERCENT) / 100);
        for (int crashes = 0; crashes < MIN_CRASHES || plannedMs < ROUND_MS; crashes++) {
            pause(maxUptimeMs);
            add("await write"); // a crash must not hide that the writers hang
            boolean idles = oneIn(8);
            if (idles) {
                add("idle");
                pause(restartMs);
            }
            crash(drawFault());
            if (idles && oneIn(2)) crashAfterFirstWrite();
            while (oneIn(5)) crashDuringRecovery();
            add("await write");
        }
        return steps;
    }

    /** The first kind is a crash, and gets the largest share. */
    private FaultKind drawFault() {
        return FaultKinds.named(oneIn(2) ? kinds.getFirst() : dice.oneOf(kinds));
    }

    /** While the writers are idle, an opening has only the writes of its baseline. */
    private void crashAfterFirstWrite() {
        steps.add(ScheduleStep.waiting(2 * restartMs));
        plannedMs += 2 * restartMs;
        crash(FaultKinds.named(kinds.getFirst()));
    }

    private void crashDuringRecovery() {
        FaultKind kind = drawFault();
        if (kind.has(Trait.ENDS_PROCESS_AT_ONCE)) pause(restartMs);
        int first = steps.size();
        crash(kind);
        if (kind.has(Trait.NEEDS_PROBE))
            steps.set(first, FaultSyntax.withPoint(steps.get(first), NodeProbe.anyDuring("recovery")));
    }

    private void crash(FaultKind kind) {
        for (ScheduleStep step : kind.draw(dice, deployment, deployment.ids()))
            steps.add(kind.has(Trait.CHOOSES_POINT) ? FaultSyntax.withPoint(step, NodeProbe.ANY) : step);
        if (!kind.has(Trait.ENDS_PROCESS_AT_ONCE)) {
            add(kind.has(Trait.NEEDS_PROBE) ? "await failpoint" : "await crash");
            plannedMs += restartMs + (kind.has(Trait.NEEDS_PROBE) ? FAILPOINT_MS : 0);
        }
        add("recover");
        plannedMs += restartMs;
    }

    private void pause(int maxMs) {
        int millis = dice.between(1, maxMs);
        steps.add(ScheduleStep.waiting(millis));
        plannedMs += millis;
    }

    private boolean oneIn(int count) {
        return dice.between(1, count) == 1;
    }

    private void add(String step) {
        steps.add(ScheduleStep.parse(step));
    }
}
