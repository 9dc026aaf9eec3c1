package hunt.planning;

import hunt.steps.FaultTraits;
import hunt.steps.Role;
import hunt.steps.Trigger;
import kit.simulated.NodeEvent;
import nemesis.kinds.Trait;
import search.Dice;

/** Adds the triggers and the faults on threads that the {@link Style} of a simulated round asks for. */
record Aims(StepWriter out, Dice dice, Style style) {
    private static final String STARVE = "starve";
    private static final int BACKGROUND_PERCENT = 40;
    private static final int STARVE_PERCENT = 25;

    void episodeBegins() {
        for (String name : style.threadFaults())
            if (!name.equals(STARVE) && dice.chance(BACKGROUND_PERCENT)) out.faultNow(name, Role.ALL);
    }

    /** Returns the role by which the fault finds the node of its event. */
    Role beforeFault(String name, Role role) {
        boolean sudden = FaultTraits.named(
                        Trait.DISABLES_NODE.or(Trait.PARTITIONS).and(Trait.STRIKES_LATER.negate()))
                .test(name);
        if (!style.simulated() || !sudden) return role;
        boolean oneNode = role != Role.ALL && role != Role.FOLLOWERS && role != Role.MINORITY;
        boolean atEvent = dice.chance(style.eventPercent()) && (oneNode || role == Role.ALL);
        if (atEvent)
            out.add(Trigger.draw(dice, out.aim(role), out.failoverMs / 2).step());
        Role victim = atEvent && oneNode ? Role.SAME : role;
        if (oneNode && starve(victim)) out.briefPause();
        return victim;
    }

    /** The other threads of the node run ahead, as far as its locks allow. Returns whether it was drawn. */
    boolean starve(Role role) {
        boolean drawn = style.threadFaults().contains(STARVE) && dice.chance(STARVE_PERCENT);
        if (drawn) out.faultNow(STARVE, role);
        return drawn;
    }

    /** Waits for any event of any node, and prefers those that are rarely seen. */
    void awaitRareEvent() {
        await(NodeEvent.CALL, Role.ALL, NodeEvent.RARE, 1);
    }

    /** Waits for one of the next few events of this kind. */
    void awaitEvent(NodeEvent event, Role role, int latest) {
        await(event, role, NodeEvent.ANY, dice.between(1, latest));
    }

    private void await(NodeEvent event, Role role, String place, int count) {
        out.add(new Trigger(event, out.aim(role), place, count, out.failoverMs * 3 / 2).step());
    }
}
