package hunt.planning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An episode with which each hunt in real time begins: one basic fault, on the leader or on all nodes. Then come the
 * paths that a minute of random episodes often misses: an installed snapshot, and the failure of each action.
 */
record Opening(String fault, Situation situation, Optional<String> action) {
    /** Faults without a restart come first, since a slow cluster may get no further. */
    private static final List<Opening> WITH_FAILOVER = List.of(
            new Opening("blackhole", Situation.LEADER_SPLIT_OFF),
            new Opening("pause", Situation.LEADER_WAKES_ISOLATED),
            new Opening("pause", Situation.FAILOVER),
            new Opening("cut", Situation.STALE_LEADER_RETURNS),
            new Opening("power-loss", Situation.ALL_NODES_LOSE_POWER),
            new Opening("kill", Situation.WEAKEST_MAJORITY_RETURNS),
            new Opening("stop", Situation.FAILOVER));

    private static final List<Opening> WITHOUT_FAILOVER = List.of(
            new Opening("power-loss", Situation.ALL_NODES_LOSE_POWER),
            new Opening("cut", Situation.ANY_FAULT),
            new Opening("pause", Situation.ANY_FAULT),
            new Opening("stop", Situation.ALL_NODES_FAIL));

    private static final Opening WITH_FIVE_NODES = new Opening("cut", Situation.LEADER_IN_MINORITY);

    private static final Opening AFTER_SNAPSHOT = new Opening("power-loss", Situation.CRASH_AFTER_CATCH_UP);

    private static final Opening WITH_CLOCK_STEP = new Opening("kill", Situation.CLOCK_STEP_AT_CRASH);

    private Opening(String fault, Situation situation) {
        this(fault, situation, Optional.empty());
    }

    /** For each fault of the scene, the first that is possible. */
    static List<Opening> possibleIn(Scene scene) {
        List<Opening> openings = new ArrayList<>();
        for (Opening opening : scene.failsOver() ? WITH_FAILOVER : WITHOUT_FAILOVER)
            if (opening.isPossibleIn(scene) && openings.stream().noneMatch(it -> it.fault.equals(opening.fault)))
                openings.add(opening);
        List<Opening> further = new ArrayList<>(List.of(WITH_FIVE_NODES, AFTER_SNAPSHOT, WITH_CLOCK_STEP));
        for (String action : scene.actions())
            further.add(new Opening("blackhole", Situation.ACTION_ON_ABSENT_NODE, Optional.of(action)));
        further.stream().filter(it -> it.isPossibleIn(scene)).forEach(openings::add);
        return openings;
    }

    Swarm.Kinds kinds() {
        return new Swarm.Kinds(List.of(fault), Optional.empty(), action);
    }

    private boolean isPossibleIn(Scene scene) {
        return scene.names().contains(fault) && situation.isPossibleIn(scene);
    }
}
