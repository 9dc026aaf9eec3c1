package hunt.planning;

import fault.kinds.PreemptKind;
import fault.kinds.Trait;
import hunt.steps.FaultTraits;
import hunt.steps.Role;
import hunt.steps.Trigger;
import kit.simulated.NodeEvent;
import search.Dice;

/** Adds the triggers and the faults on threads that the {@link Style} of a simulated round asks for. */
record Aims(StepWriter out, Dice dice, Style style) {
    private static final String STARVE = "sim.starve";
    private static final int PRIORITIZE_PERCENT = 20;
    private static final int STARVE_PERCENT = 35;

    /** Preemptions fade within seconds, so each episode draws new functions. */
    void episodeBegins() {
        for (String name : style.threadFaults())
            if (name.equals(PreemptKind.NAME) || (!name.equals(STARVE) && dice.chance(PRIORITIZE_PERCENT)))
                out.faultNow(name, Role.ALL);
    }

    /** Returns the role by which the fault finds the node of its event. */
    Role beforeFault(String name, Role role) {
        boolean sudden = FaultTraits.named(
                        Trait.DISABLES_NODE.or(Trait.PARTITIONS).and(Trait.STRIKES_LATER.negate()))
                .test(name);
        if (!style.simulated() || !sudden) return role;
        boolean oneNode = role != Role.ALL && role != Role.FOLLOWERS && role != Role.MINORITY;
        if (!(oneNode || role == Role.ALL) || !dice.chance(style.eventPercent())) return role;
        out.add(Trigger.draw(dice, out.aim(role), out.failoverMs / 2).step());
        maybeStarve();
        return oneNode ? Role.SAME : role;
    }

    /** Holds the thread of the last event, while the others of its node run ahead as far as their locks allow. */
    void maybeStarve() {
        if (!style.threadFaults().contains(STARVE) || !dice.chance(STARVE_PERCENT)) return;
        out.faultNow(STARVE, Role.SAME);
        out.briefPause();
    }

    /** Waits for any event of any node, and prefers those that are rarely seen. */
    void awaitRareEvent() {
        await(NodeEvent.CALL, Role.ALL, NodeEvent.RARE, 1);
    }

    void awaitRareEvent(NodeEvent event, Role role) {
        await(event, role, NodeEvent.RARE, 1);
    }

    /** Waits for one of the next few events of this kind. */
    void awaitEvent(NodeEvent event, Role role, int latest) {
        await(event, role, NodeEvent.ANY, dice.between(1, latest));
    }

    private void await(NodeEvent event, Role role, String place, int count) {
        out.add(new Trigger(event, out.aim(role), place, count, out.failoverMs * 3 / 2).step());
    }
}
