package hunt.planning;

import fault.kinds.FaultKind;
import fault.kinds.Trait;
import hunt.ActionNames;
import hunt.steps.FaultTraits;
import hunt.steps.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.apache.commons.lang3.StringUtils;
import search.Dice;
import search.ScheduleStep;

/** The episodes of {@link Situation}. Each overlaps some faults in a way that is hard on servers. */
record Episodes(StepWriter out, Dice dice) {
    private static final int SLOW_FAILOVER_MS = 1200;
    private static final int MAX_SILENCE_MS = 10_000;
    private static final int MIN_DELAY_MS = 30;
    private static final int MAX_DELAY_MS = 200;
    private static final int RESTART_PERCENT = 50;

    Episodes(StepWriter out) {
        this(out, out.dice);
    }

    private Role oneOf(Role... roles) {
        return dice.oneOf(List.of(roles));
    }

    DenseEpisodes dense() {
        return new DenseEpisodes(out, dice);
    }

    ExtremeEpisodes extreme() {
        return new ExtremeEpisodes(out, dice);
    }

    /** Measures the failover time. */
    void calibration() {
        boolean failsOver = out.scene.failsOver();
        Role role = failsOver ? Role.LEADER : Role.ALL;
        out.add("wait 200");
        if (out.mainFaultIs(Trait.NEEDS_PROBE)) out.add(out.mainFault() + " " + role + " any 1 1", "await failpoint");
        else out.fault(role);
        if (!failsOver) out.add("recover");
        out.add("await write");
    }

    void damage() {
        out.pause(20, 60);
        single(oneOf(Role.LEADER, Role.FOLLOWER, Role.MINORITY));
    }

    /** Follows each episode. Some leave the next one a cluster that is still recovering. */
    void end() {
        if (out.scene.style().simulated() && out.scene.has(Trait.ENDS_PROCESS_AT_ONCE) && dice.chance(RESTART_PERCENT))
            restartLastVictim();
        if (endsWithCatchUp()) return;
        if (!out.steps().getLast().equals(ScheduleStep.of("recover"))) out.add("recover");
        if (dice.chance(15)) out.add("await catch-up");
        else if (dice.chance(75)) out.add("await write");
    }

    /** A recovery may leave files that are wrong, and only the next start reads them. */
    private void restartLastVictim() {
        if (!endsWithCatchUp()) out.add("recover", "await catch-up");
        out.faultNow(dice.oneOf(out.scene.faults(Trait.ENDS_PROCESS_AT_ONCE)), Role.SAME);
    }

    private boolean endsWithCatchUp() {
        return out.steps().getLast().arguments().contains("catch-up");
    }

    void single() {
        single(dice.oneOf(StepWriter.ANY_ROLE));
    }

    private void single(Role role) {
        out.fault(role);
        out.pause(30, 250);
    }

    /** The old leader comes back after its successor has taken writes. */
    void failover() {
        out.fault(Role.LEADER);
        if (dice.chance(40)) {
            out.add("idle", "await leader"); // a new leader that has not written yet may not know what is committed
            out.pause(20, 60);
        }
        out.add("await write");
        out.pause(10, 150);
    }

    /** Each phase of an election, and of the first commit after it, lasts long enough for requests to meet it. */
    void slowFailover() {
        slowDown(FaultTraits::slowsLinks, Role.LEADER);
        slowDown(FaultTraits::slowsDisk, Role.FOLLOWERS);
        out.add("await write");
        out.fault(out.mainFault(), Role.LEADER);
        out.add("idle", "await leader");
        out.pause(40, 100);
    }

    /** The delay is too short to cause an election by itself. */
    private void slowDown(Predicate<FaultKind> trait, Role role) {
        int delayMs = Math.clamp(out.failoverMs / dice.between(4, 10), MIN_DELAY_MS, MAX_DELAY_MS);
        out.scene.faults(trait).forEach(name -> out.add(name + " " + out.aim(role) + " " + delayMs));
    }

    /** The nodes with the slow disks must have all that they acknowledged, since they come back alone. */
    void slowDisksLosePower() {
        Role slow = out.scene.failsOver() ? Role.FOLLOWERS : Role.ALL;
        out.add("await write");
        out.fault(out.scene.faults(FaultTraits::slowsDisk).getFirst(), slow);
        out.add("await write");
        out.fault(out.mainFault(), Role.ALL);
        out.add("recover " + slow, "await write");
    }

    /** An old leader with uncommitted entries stands for election, while its successor is away. */
    void staleLeaderReturns() {
        out.fault(Role.LEADER);
        if (dice.chance(20)) {
            out.pause(20, 50);
            out.add("idle", "await leader");
        } else {
            out.add("await write");
        }
        if (dice.chance(30)) out.pause(1, 50);
        else out.add("idle"); // the old leader's log stays the longer one
        out.fault(dice.oneOf(out.kinds.faults()), Role.LEADER);
        out.add("recover " + Role.PREVIOUS_LEADER, "await write");
    }

    /** Each new leader is hit at once, so that logs of several terms stay uncommitted. */
    void chase() {
        out.fault(Role.LEADER);
        out.times(2, 4, () -> {
            out.add("await leader");
            if (dice.chance(50)) out.pause(1, 40);
            out.fault(Role.LEADER);
            out.add("recover " + Role.PREVIOUS_LEADER);
        });
        out.add("await write");
    }

    /** A paused leader resumes, and hears nothing of its successor. */
    void wakesIsolated() {
        out.fault(out.mainFault(), Role.LEADER);
        out.fault(out.scene.faults(FaultTraits::splits).getLast(), Role.SAME);
        out.add("await write");
        out.pause(60, 150);
        out.add("recover oldest");
        out.pause(20, 60);
    }

    void duringElection() {
        out.fault(dice.oneOf(out.scene.faults(Trait.SILENCES_NODE)), Role.LEADER);
        out.times(1, 3, () -> {
            out.pause(20, 120);
            out.fault(oneOf(Role.FOLLOWER, Role.LAGGING));
            out.add(dice.chance(60) ? "recover newest" : "recover oldest");
        });
    }

    void split(Role... side) {
        out.add(out.mainFault() + " " + StringUtils.join(side, " "), "await write");
        out.pause(40, 150);
    }

    void partialPartition() {
        out.times(1, 2, () -> out.fault(oneOf(Role.LEADER, Role.FOLLOWER)));
        out.pause(150, 300);
    }

    /** Faults come and go faster than the cluster settles. */
    void flapping() {
        out.times(4, 8, () -> {
            out.fault(dice.oneOf(out.kinds.faults()), dice.oneOf(StepWriter.ANY_ROLE));
            out.pause(10, 100);
            out.add("recover");
            out.pause(2, 30);
        });
    }

    /** Each fault replaces the one before it, and the cluster is never whole in between. */
    void rolling() {
        out.fault(dice.oneOf(StepWriter.ANY_ROLE));
        out.times(1, 3, () -> {
            if (out.scene.failsOver() && dice.chance(60)) out.add("await write");
            out.pause(15, 150);
            out.fault(dice.chance(60) ? Role.LEADER : Role.FOLLOWER);
            out.add("recover oldest");
        });
        out.pause(20, 150);
    }

    /** A node misses so much that the leader's log no longer has it. A former leader has stale entries, too. */
    private void fallBehind() {
        out.fault(dice.oneOf(out.scene.faults(Trait.SILENCES_NODE)), oneOf(Role.FOLLOWER, Role.FOLLOWER, Role.LEADER));
        out.add("await write");
        outrunLog();
    }

    void outrunLog() {
        out.awaitWrites(60, 250);
        compactLeader();
    }

    /** Exceeds each setting that may say how many entries a leader keeps, so that a snapshot is almost certain. */
    void outrunThresholds() {
        List<Integer> thresholds = out.scene.thresholds();
        if (thresholds.isEmpty()) {
            outrunLog();
            return;
        }
        out.add("await " + (Collections.max(thresholds) + dice.between(2, 10)) + " writes");
        compactLeader();
    }

    private void compactLeader() {
        if (!out.scene.names().contains("compact")) return;
        out.add("compact leader", "await actions");
        out.awaitWrites(10, 20);
    }

    void snapshot() {
        fallBehind();
        out.add("recover", "await catch-up");
    }

    /** An installed snapshot must be durable, and complete enough for its node to lead. */
    void afterCatchUp() {
        snapshot();
        // a power loss tests the snapshot only on the node that has received it
        if (out.mainFaultIs(Trait.LOSES_POWER)) out.fault(oneOf(Role.ALL, Role.FOLLOWERS));
        else out.fault(oneOf(Role.ALL, Role.FOLLOWERS, Role.LEADER));
        out.add("await write");
    }

    void duringCatchUp() {
        fallBehind();
        out.times(1, 3, () -> {
            out.add("recover");
            if (out.mainFaultIs(Trait.STRIKES_LATER)) {
                strikeInside(Role.LAGGING, "catch-up");
                return;
            }
            if (out.scene.names().contains("throttle")) out.fault("throttle", Role.LAGGING); // stretches the transfer
            out.pause(10, 150);
            out.fault(out.mainFault(), dice.chance(70) ? Role.LAGGING : Role.LEADER);
            out.pause(5, 80);
        });
        out.add("recover", "await catch-up");
    }

    private void strikeInside(Role role, String activity) {
        out.arm(role, activity);
        out.awaitStrike(out.mainFault());
    }

    void duringRecovery() {
        out.fault(out.mainFault(), dice.chance(70) ? Role.FOLLOWER : Role.LEADER);
        if (out.scene.failsOver()) out.awaitWrites(10, 80);
        out.times(1, 3, () -> {
            out.add("recover");
            if (!out.mainFaultIs(Trait.STRIKES_LATER)) out.pause(5, 100);
            strikeInside(Role.SAME, "recovery");
        });
    }

    void allAtOnce() {
        out.awaitWrites(5, 60);
        if (dice.chance(25) && !out.mainFaultIs(Trait.STRIKES_LATER)) {
            out.add("idle");
            out.pause(50, 200);
        }
        out.fault(Role.ALL);
        if (!out.mainFaultIs(Trait.RESTARTS)) out.pause(10, 150);
    }

    /** Only one node of the majority that comes back has the latest writes. */
    void weakestMajority() {
        out.fault(Role.FOLLOWER);
        out.pause(20, 150);
        out.fault(Role.ALL);
        out.pause(5, 40);
        out.add("recover " + Role.WEAKEST_MAJORITY, "await write");
        out.pause(10, 60);
    }

    /** A server has hundreds of places to try, and one on a follower costs no election. */
    void series() {
        boolean slow = out.failoverMs > SLOW_FAILOVER_MS;
        out.times(slow ? 1 : 2, slow ? 2 : 4, () -> {
            out.fault(out.mainFault(), out.mainFaultIs(Trait.DISABLES_NODE) ? Role.FOLLOWER : Role.ALL);
            out.add("recover");
            out.awaitWrites(10, 20);
        });
    }

    /** The first time only shows a probe which functions the action runs. */
    void insideAction() {
        String action = out.kinds.action().orElseThrow();
        out.times(2, 4, () -> {
            out.arm(oneOf(Role.LEADER, Role.FOLLOWER), action);
            out.fault(action, Role.SAME);
            out.add("await actions", "recover", "await write");
        });
    }

    /** The files that an action leaves are tested only if a fault follows before anything overwrites them. */
    void afterAction() {
        out.times(1, 2, () -> {
            if (dice.chance(30) && !out.mainFaultIs(Trait.STRIKES_LATER)) out.add("idle");
            out.fault(out.kinds.action().orElseThrow(), Role.ALL);
            out.add("await actions");
            out.fault(out.mainFault(), Role.ALL);
            out.add("recover", "await write");
        });
    }

    /** A leader is lost in the middle of an action, such as a handover, and comes back under its successor. */
    void leaderLostInAction() {
        out.times(1, 2, () -> {
            out.faultNow(out.kinds.action().orElseThrow(), oneOf(Role.LEADER, Role.FOLLOWER));
            out.briefPause();
            out.fault(out.mainFault(), Role.LEADER);
            out.add("await write");
            out.add("recover");
            out.add("await write");
        });
    }

    /** The action waits in vain for a node that is away and behind, and has to clean up after its timeout. */
    void actionOnAbsentNode() {
        String action = out.kinds.action().orElseThrow();
        // a minute in real time seldom has another episode that retries this action
        boolean retries = !out.scene.style().simulated();
        if (retries) out.add("await catch-up", "expect action " + action);
        out.faultNow(out.mainFault(), Role.FOLLOWER);
        out.awaitWrites(2, 10);
        out.faultNow(action, Role.SAME);
        out.pause(100, 150);
        out.add("recover", "await catch-up");
        if (retries) out.add("expect action " + action);
    }

    /** An action is broken off, or cannot complete for a node that is away. */
    void actionRetried() {
        String action = out.kinds.action().orElseThrow();
        out.add("await catch-up", "expect action " + action);
        out.times(1, 2, () -> {
            List<String> order = List.of(out.mainFault(), action);
            if (dice.chance(40)) order = order.reversed();
            out.fault(order.getFirst(), oneOf(Role.FOLLOWER, Role.FOLLOWER, Role.LEADER));
            out.fault(order.getLast(), Role.SAME);
            out.pause(50, 200);
            out.add("recover", "await catch-up");
        });
        out.add("expect action " + action);
    }

    /** The new members must survive a fault, too. */
    void changeMembers(String action) {
        out.add("await catch-up");
        out.fault(action, oneOf(Role.FOLLOWER, Role.FOLLOWER, Role.LEADER));
        out.pause(1, 200);
        single(oneOf(Role.LEADER, Role.LEADER, Role.FOLLOWER));
        out.add("recover", "await catch-up");
        single(oneOf(Role.ALL, Role.LEADER));
    }

    /** A leader begins a change that it cannot commit, or whose end it does not see. */
    void memberChangeAbandoned() {
        out.add("await catch-up");
        boolean isCutOffFirst = !out.mainFaultIs(Trait.RESTARTS) && dice.chance(60);
        if (isCutOffFirst) out.faultNow(out.mainFault(), Role.LEADER);
        out.faultNow(ActionNames.ABANDON_REMOVAL, Role.FOLLOWER);
        out.briefPause();
        if (!isCutOffFirst) out.faultNow(out.mainFault(), Role.LEADER);
        out.add("await write", "recover", "await catch-up");
    }

    /** A node learns of new members only as it catches up, and then has to form a majority with them. */
    void missesMemberChange(String action) {
        out.add("await catch-up");
        out.fault(out.mainFault(), Role.FOLLOWER);
        out.fault(action, Role.FOLLOWER);
        out.add("await actions");
        outrunLog();
        out.add("recover", "await catch-up");
        out.times(1, 2, () -> {
            out.fault(out.mainFault(), Role.MINORITY);
            out.add(out.scene.survivesMinority() ? "expect write" : "await write", "recover", "await catch-up");
        });
    }

    /** Times that were stored or sent under one clock meet another, after a restart or a catch-up. */
    void clockStep() {
        ScheduleStep step = out.draw(Scene.CLOCK_STEP, oneOf(Role.LEADER, Role.FOLLOWER, Role.ALL));
        int moment = dice.between(0, 2); // before the fault, during it, or in the recovery
        if (moment == 0) {
            out.add(step);
            out.add("await write");
        }
        single(oneOf(Role.LEADER, Role.FOLLOWER, Role.ALL));
        if (moment == 1) out.add(step);
        out.add("recover", "await write");
        if (moment < 2 && dice.chance(30)) return;
        out.pause(10, 300);
        // an earlier step is corrected
        out.add(step.name() + " " + step.arguments().getFirst() + " " + step.number(1) * (moment < 2 ? -1 : 1));
        out.add("await write");
    }

    /** Any request may renew a lease, flush a buffer or repair a replica, and so hide a timer that fails to. */
    void silence() {
        Role role = oneOf(Role.LEADER, Role.LEADER, Role.FOLLOWER, Role.ALL);
        List<Runnable> phases = new ArrayList<>(List.of(() -> single(role), () -> out.add("recover")));
        phases.add(
                dice.between(0, phases.size()),
                () -> out.add("silence", "wait " + Math.min(MAX_SILENCE_MS, out.failoverMs * dice.between(2, 5))));
        phases.forEach(Runnable::run);
        out.add("await write");
    }

    /** The majority may have a node that has just returned, and needs it now. */
    void minorityStaysDown() {
        if (dice.chance(50)) {
            single(oneOf(Role.FOLLOWER, Role.LEADER));
            out.add("recover");
        }
        out.fault(out.mainFault(), oneOf(Role.MINORITY, Role.MINORITY, Role.FOLLOWER));
        out.add("expect write");
    }

    void repeatedFault() {
        out.add(
                "await catch-up",
                "expect no-leak " + out.mainFault() + " " + out.aim(oneOf(Role.FOLLOWER, Role.FOLLOWER, Role.LEADER)));
    }
}
