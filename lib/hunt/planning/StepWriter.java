package hunt.planning;

import deploy.Deployment;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.FaultSyntax;
import fault.kinds.Trait;
import hunt.steps.FaultTraits;
import hunt.steps.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import probe.NodeProbe;
import search.Dice;
import search.ScheduleStep;

/** Writes the steps of one episode with its kinds of fault. */
public final class StepWriter {
    static final List<Role> ANY_ROLE = List.of(
            Role.LEADER,
            Role.LEADER,
            Role.LEADER,
            Role.PREVIOUS_LEADER,
            Role.FOLLOWER,
            Role.LAGGING,
            Role.FOLLOWERS,
            Role.MINORITY);

    private static final int MAX_PACE_WITHOUT_ELECTIONS_MS = 1500;

    final Dice dice;
    final Scene scene;
    final Swarm.Kinds kinds;
    final int failoverMs;
    private final List<ScheduleStep> steps = new ArrayList<>();

    public StepWriter(Dice dice, Scene scene, Swarm.Kinds kinds) {
        this.dice = dice;
        this.scene = scene;
        this.kinds = kinds;
        int measured = FaultKinds.find(mainFault())
                .map(scene.pace()::after)
                .orElse(scene.pace())
                .failoverMs();
        // without elections, the time of a slow restart says nothing of how long a fault has to last
        failoverMs = scene.failsOver() ? measured : Math.min(measured, MAX_PACE_WITHOUT_ELECTIONS_MS);
    }

    public StepWriter(Dice dice, Scene scene, String fault) {
        this(dice, scene, Swarm.Kinds.only(fault));
    }

    List<ScheduleStep> steps() {
        return List.copyOf(steps);
    }

    String mainFault() {
        return kinds.faults().getFirst();
    }

    boolean mainFaultIs(Predicate<FaultKind> trait) {
        return FaultTraits.named(trait).test(mainFault());
    }

    /** A mild fault or an action may come just before it, so that it lands in the middle of that. */
    void fault(Role role) {
        if (kinds.side().isPresent() && dice.chance(60)) {
            fault(kinds.side().get(), role == Role.SAME || dice.chance(60) ? role : dice.oneOf(ANY_ROLE));
            pause(1, dice.chance(50) ? 15 : 100);
        }
        fault(dice.oneOf(kinds.faults()), role);
    }

    /** In a simulation, it may wait for an event first. */
    void fault(String name, Role role) {
        faultNow(name, aims().beforeFault(name, role));
    }

    Aims aims() {
        return new Aims(this, dice, scene.style());
    }

    /** A fault that strikes later stays until it hits. */
    void faultNow(String name, Role role) {
        steps.add(draw(name, role));
        awaitStrike(name);
    }

    void awaitStrike(String name) {
        if (FaultKinds.needsProbe(name)) add("await failpoint");
        else if (FaultTraits.named(Trait.STRIKES_LATER).test(name)) add("await crash");
    }

    /** Arms the main fault. A failpoint aims at a function that ran during this activity before. */
    void arm(Role role, String activity) {
        ScheduleStep step = draw(mainFault(), role);
        steps.add(mainFaultIs(Trait.NEEDS_PROBE) ? FaultSyntax.withPoint(step, NodeProbe.anyDuring(activity)) : step);
    }

    ScheduleStep draw(String name, Role role) {
        return FaultKinds.find(name)
                .map(kind -> draw(kind, role))
                .orElseGet(() -> new ScheduleStep(name, List.of(aim(role))));
    }

    /** The kind draws its parameters, and roles take the place of its nodes. */
    private ScheduleStep draw(FaultKind kind, Role role) {
        Deployment deployment = scene.target().deployment();
        List<Integer> anyNode = List.of(deployment.ids().getFirst());
        List<String> arguments =
                new ArrayList<>(kind.draw(dice, deployment, anyNode).getFirst().arguments());
        for (int i = 0; i < kind.syntax().aim().nodeCount(arguments.size()); i++)
            arguments.set(i, i == 0 ? aim(role) : aim(otherEnd(role), deployment.ids()));
        var step = new ScheduleStep(kind.name(), arguments);
        return kind.has(Trait.CHOOSES_POINT) ? FaultSyntax.withPoint(step, NodeProbe.ANY) : step;
    }

    private Role otherEnd(Role role) {
        if (role == Role.SAME && scene.style().simulated()) return Role.PEER;
        boolean fromLeader = role == Role.LEADER || role == Role.MINORITY;
        return fromLeader ? dice.oneOf(List.of(Role.FOLLOWER, Role.FOLLOWERS)) : Role.LEADER;
    }

    String aim(Role role) {
        return aim(role, scene.target().faultTargets());
    }

    private String aim(Role role, List<Integer> nodes) {
        boolean meaningful = scene.target().hasLeader() || role == Role.ALL || role == Role.SAME;
        return String.valueOf(meaningful ? role : dice.oneOf(nodes));
    }

    /** In percent of the failover time. Most waits are short, since bugs show at changes and not in between. */
    void pause(int leastPercent, int mostPercent) {
        double percent = leastPercent
                + (mostPercent - leastPercent) * Math.pow(dice.random().nextDouble(), 3);
        // a wait of a whole failover is there to let timeouts expire
        double tempo = leastPercent >= 100 ? 1 : scene.style().waitPercent() / 100.0;
        steps.add(ScheduleStep.waiting(Math.max(1, (int) (failoverMs * percent * tempo / 100))));
    }

    /** Each order of magnitude up to half a failover is equally likely, since the time of a message is not known. */
    void briefPause() {
        steps.add(ScheduleStep.waiting(
                (int) Math.pow(failoverMs / 2.0, dice.random().nextDouble())));
    }

    void awaitWrites(int least, int most) {
        add("await " + Math.ceilDiv(dice.between(least, most) * scene.style().writePercent(), 100) + " writes");
    }

    void times(int least, int most, Runnable writer) {
        for (int i = dice.between(least, most); i > 0; i--) writer.run();
    }

    void add(ScheduleStep step) {
        steps.add(step);
    }

    void add(String... lines) {
        Stream.of(lines).map(ScheduleStep::parse).forEach(steps::add);
    }
}
