package hunt;

import deploy.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import nemesis.kinds.FailpointKind;
import nemesis.kinds.FaultKind;
import nemesis.kinds.FaultKinds;
import probe.NodeProbe;
import search.Dice;
import search.ScheduleStep;

/** Draws the steps of one round: a few episodes, each of which overlaps some faults in a way that is hard on servers. */
final class StepGenerator {
    private static final int MAX_PACE_WITHOUT_ELECTIONS_MS = 1500;
    private static final int ROUND_MS = 2500;
    private static final int FAILPOINT_MS = 250;
    private static final int SLOW_FAILOVER_MS = 1200;
    private static final int SILENT_ROUNDS_PERCENT = 15;
    private static final int MAX_SILENCE_MS = 10_000;
    private static final List<Role> ANY = List.of(
            Role.LEADER,
            Role.LEADER,
            Role.LEADER,
            Role.PREVIOUS_LEADER,
            Role.FOLLOWER,
            Role.LAGGING,
            Role.FOLLOWERS,
            Role.MINORITY);

    private final Dice dice;
    private final Target target;
    private final List<String> kinds;
    private final int failoverMs;
    private final List<ScheduleStep> steps = new ArrayList<>();
    private int plannedMs;

    StepGenerator(Dice dice, Target target, List<String> kinds, int failoverMs) {
        this.dice = dice;
        this.target = target;
        this.kinds = kinds;
        // without elections, the time of a slow restart says nothing of how long a fault has to last
        this.failoverMs = failsOver() ? failoverMs : Math.min(failoverMs, MAX_PACE_WITHOUT_ELECTIONS_MS);
    }

    /** A short first round, which measures the failover time. */
    List<ScheduleStep> calibration() {
        steps.add(ScheduleStep.waiting(200));
        Role role = failsOver() ? Role.LEADER : Role.ALL;
        if (FaultKinds.needsProbe(kinds.getFirst())) {
            add(kinds.getFirst() + " " + role + " any 1 1");
            awaitFailpoint();
        } else {
            fault(role);
        }
        if (!failsOver()) add("recover");
        add("await write");
        return steps;
    }

    private boolean failsOver() {
        return target.hasLeader() && target.deployment().ids().size() >= 3;
    }

    List<ScheduleStep> draw() {
        pause(20, 60);
        if (kinds.isEmpty()) return steps;
        if (Swarm.damages(kinds.getFirst())) {
            single(dice.oneOf(List.of(Role.LEADER, Role.FOLLOWER, Role.MINORITY)));
            return steps;
        }
        List<Runnable> episodes =
                new ArrayList<>(List.of(() -> single(dice.oneOf(ANY)), this::allAtOnce, this::duringRecovery));
        if (target.deployment().ids().size() > 1) episodes.addAll(List.of(this::rolling, this::weakestMajority));
        if (failsOver())
            episodes.addAll(List.of(
                    this::failover, this::staleLeaderReturns, this::fallBehind, this::duringElection, this::chase));
        // the rare episodes come first, in the rounds that can have them
        if (kinds.size() > 1 && target.actions().containsKey(kinds.getLast())) afterAction(kinds.getLast());
        if (failsOver() && kinds.contains("pause"))
            Stream.of("blackhole", "cut").filter(kinds::contains).findFirst().ifPresent(this::wakesIsolated);
        if (dice.chance(SILENT_ROUNDS_PERCENT)) silence();
        failpoint().ifPresent(this::failpointSeries);
        List<Runnable> deck = new ArrayList<>();
        do {
            if (deck.isEmpty()) deck.addAll(episodes);
            deck.remove(dice.between(0, deck.size() - 1)).run();
            add("recover");
            if (dice.chance(70)) await("write");
            pause(5, 60);
        } while (plannedMs < Math.max(ROUND_MS, 2 * failoverMs));
        return steps;
    }

    /** What an action leaves on the disk shows only if a fault follows before anything overwrites it. */
    private void afterAction(String action) {
        for (int i = dice.between(1, 3); i > 0; i--) {
            if (dice.chance(30)) add("idle");
            fault(action, target.actions().get(action).takesNodeOver() ? Role.FOLLOWER : Role.ALL);
            add("await actions");
            fault(kinds.getFirst(), Role.ALL);
            add("recover");
            await("write");
        }
    }

    private Optional<String> failpoint() {
        return kinds.stream().filter(FaultKinds::needsProbe).findFirst();
    }

    /** A server has hundreds of functions to try, and one on a follower costs no election. */
    private void failpointSeries(String name) {
        for (int i = failoverMs > SLOW_FAILOVER_MS ? 1 : dice.between(2, 5); i > 0; i--) {
            fault(name, Swarm.disables(name) ? Role.FOLLOWER : Role.ALL);
            add("recover");
            add("await 20 writes");
        }
        if (target.actions().containsKey(kinds.getLast())) insideAction(name, kinds.getLast());
        if (Swarm.disables(kinds.getFirst()) && dice.chance(50)) insideRecovery(name);
    }

    /** The first time only shows the probe which functions the action runs. */
    private void insideAction(String name, String action) {
        if (target.actions().get(action).takesNodeOver()) return;
        for (int i = dice.between(2, 4); i > 0; i--) {
            arm(name, dice.oneOf(List.of(Role.LEADER, Role.FOLLOWER)), action);
            fault(action, Role.SAME);
            add("await actions");
            add("recover");
            await("write");
        }
    }

    private void insideRecovery(String name) {
        fault(kinds.getFirst(), Role.FOLLOWER);
        pause(10, 100);
        for (int i = dice.between(1, 3); i > 0; i--) {
            add("recover");
            arm(name, Role.SAME, "recovery");
            awaitFailpoint();
        }
        add("recover");
        await("write");
    }

    /** A paused leader resumes, and hears nothing of its successor. */
    private void wakesIsolated(String partition) {
        fault("pause", Role.LEADER);
        fault(partition, Role.SAME);
        await("write");
        pause(60, 150);
        add("recover oldest");
        pause(20, 60);
        add("recover");
    }

    /** Any request may renew a lease, flush a buffer or repair a replica, and so hide a timer that fails to. */
    private void silence() {
        Role role = dice.oneOf(List.of(Role.LEADER, Role.LEADER, Role.FOLLOWER, Role.ALL));
        List<Runnable> phases = new ArrayList<>(List.of(() -> single(role), () -> add("recover")));
        phases.add(dice.between(0, phases.size()), () -> {
            add("silence");
            waitMs(Math.min(MAX_SILENCE_MS, failoverMs * dice.between(2, 5)));
        });
        phases.forEach(Runnable::run);
        await("write");
    }

    private void single(Role role) {
        fault(role);
        pause(30, 250);
    }

    /** The old leader comes back after its successor has taken writes. */
    private void failover() {
        fault(Role.LEADER);
        if (dice.chance(30)) {
            add("idle"); // a new leader that has not written yet may not know what is committed
            await("leader");
            pause(20, 60);
        }
        await("write");
        pause(10, 150);
    }

    /** An old leader with uncommitted entries stands for election, while its successor is away. */
    private void staleLeaderReturns() {
        fault(Role.LEADER);
        await("write");
        if (dice.chance(30)) pause(1, 50);
        else add("idle"); // the old leader's log stays the longer one
        fault(Role.LEADER);
        add("recover " + Role.PREVIOUS_LEADER);
        await("write");
    }

    /** A follower misses enough to need a snapshot, and gets the time to install it. */
    private void fallBehind() {
        fault(Role.FOLLOWER);
        await(dice.between(50, 250) + " writes");
        pause(30, 100);
        add("recover");
        pause(30, 100);
    }

    private void allAtOnce() {
        if (dice.chance(25)) {
            add("idle");
            pause(50, 200);
        }
        fault(Role.ALL);
        pause(10, 50);
    }

    /** A node falls behind, and is hit again while it restarts or catches up. */
    private void duringRecovery() {
        fault(dice.chance(70) ? Role.FOLLOWER : Role.LEADER);
        if (failsOver()) await(dice.between(10, 80) + " writes");
        pause(10, 50);
        for (int i = dice.between(1, 3); i > 0; i--) {
            add("recover");
            pause(1, 100);
            fault(dice.chance(70) ? Role.SAME : Role.LEADER);
            pause(5, 80);
        }
    }

    /** Each fault replaces the one before it, and the cluster is never whole in between. */
    private void rolling() {
        fault(dice.oneOf(ANY));
        for (int i = dice.between(1, 3); i > 0; i--) {
            if (failsOver() && dice.chance(60)) await("write");
            pause(15, 150);
            fault(dice.chance(60) ? Role.LEADER : Role.FOLLOWER);
            add("recover oldest");
        }
        pause(20, 150);
    }

    /** Only one node of the majority that comes back has the latest writes. */
    private void weakestMajority() {
        fault(Role.FOLLOWER);
        pause(20, 150);
        fault(Role.ALL);
        pause(5, 40);
        add("recover " + Role.WEAKEST_MAJORITY);
        await("write");
        pause(10, 60);
    }

    private void duringElection() {
        fault(Role.LEADER);
        for (int i = dice.between(1, 3); i > 0; i--) {
            pause(20, 120);
            fault(dice.chance(50) ? Role.FOLLOWER : Role.LAGGING);
            pause(1, 30);
            add(dice.chance(60) ? "recover newest" : "recover oldest");
        }
    }

    /** Each new leader is hit at once, so that logs of several terms stay uncommitted. */
    private void chase() {
        fault(Role.LEADER);
        for (int i = dice.between(1, 3); i > 0; i--) {
            await("leader");
            if (dice.chance(50)) pause(1, 40);
            fault(Role.LEADER);
            add("recover " + Role.PREVIOUS_LEADER);
        }
        await("write");
    }

    /** A mild fault or an action comes just before the episode's fault, which then lands in the middle of it. */
    private void fault(Role role) {
        String name = dice.oneOf(kinds);
        boolean alone = Swarm.disables(name) || !Swarm.disables(kinds.getFirst()) || dice.chance(15);
        fault(name, alone || dice.chance(60) ? role : dice.oneOf(ANY));
        if (alone) return;
        pause(1, dice.chance(50) ? 15 : 100);
        fault(kinds.getFirst(), role);
    }

    private void fault(String name, Role role) {
        steps.add(drawStep(name, role));
        if (FaultKinds.needsProbe(name)) awaitFailpoint();
    }

    private void awaitFailpoint() {
        add("await failpoint");
        plannedMs += FAILPOINT_MS;
    }

    /** Arms a failpoint at a function that ran during this activity before. */
    private void arm(String name, Role role, String activity) {
        steps.add(FailpointKind.withFunction(drawStep(name, role), NodeProbe.anyDuring(activity)));
    }

    private ScheduleStep drawStep(String name, Role role) {
        Deployment deployment = target.deployment();
        List<String> arguments = new ArrayList<>(List.of(aim(role)));
        FaultKinds.find(name).ifPresent(kind -> {
            List<String> drawn = kind.draw(
                            dice, deployment, List.of(deployment.ids().getFirst()))
                    .getFirst()
                    .arguments();
            if (kind.aim() != FaultKind.Aim.PAIR) arguments.addAll(drawn.subList(1, drawn.size()));
            else
                arguments.add(aim(
                        role == Role.LEADER || role == Role.MINORITY
                                ? dice.oneOf(List.of(Role.FOLLOWER, Role.FOLLOWERS))
                                : Role.LEADER));
        });
        return new ScheduleStep(name, arguments);
    }

    private String aim(Role role) {
        boolean meaningful = target.hasLeader() || role == Role.ALL || role == Role.SAME;
        return String.valueOf(meaningful ? role : dice.oneOf(target.deployment().ids()));
    }

    private void await(String event) {
        add("await " + event);
        plannedMs += failoverMs * 2 / 3;
    }

    /** In percent of the failover time. Most waits are short, since bugs show at changes and not in between. */
    private void pause(int leastPercent, int mostPercent) {
        double percent = leastPercent
                + (mostPercent - leastPercent) * Math.pow(dice.random().nextDouble(), 3);
        waitMs(Math.max(1, (int) (failoverMs * percent / 100)));
    }

    private void waitMs(int millis) {
        steps.add(ScheduleStep.waiting(millis));
        plannedMs += millis;
    }

    private void add(String step) {
        steps.add(ScheduleStep.parse(step));
    }
}
