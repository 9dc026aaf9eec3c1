package hunt.planning;

import java.util.List;

/** The shares that situations and faults have in one kind of hunt. */
interface Mix {
    /** The episodes of the next round, in their order. */
    List<Episode> nextRound(Scene all);

    /** Is told of each episode that has run. Returns whether the round goes on. */
    default boolean episodeEnded(long elapsedMs) {
        return true;
    }
}
