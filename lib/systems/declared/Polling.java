package systems.declared;

import java.time.Duration;
import kit.Patience;
import kit.WaitObserver;
import kit.simulated.Simulator;
import org.apache.commons.lang3.ObjectUtils;

/** A wait whose probes are costly, so that its pauses grow. */
final class Polling {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final int PAUSES_AT_LEAST = Simulator.isInside() ? 2 : 8;
    /** A pause grows by one part in so many. A wait overshoots by as much, which is free in virtual time. */
    private static final int PARTS_OF_GROWTH = Simulator.isInside() ? 1 : 6;

    private final String condition;
    private final Duration limit;
    private final Duration longestPause;
    private Patience patience;
    private Duration pause = FIRST_PAUSE;

    Polling(String condition, Duration limit) {
        this(condition, limit, limit.dividedBy(PAUSES_AT_LEAST));
    }

    Polling(String condition, Duration limit, Duration longestPause) {
        this.longestPause = longestPause;
        this.condition = condition;
        this.limit = limit;
        patience = Patience.of(limit);
    }

    /** For a wait that follows one in vain, and so needs no short pauses. */
    Polling rarely() {
        pause = longestPause;
        return this;
    }

    /** Begins the time anew, after some progress. */
    void restart() {
        WaitObserver.progress();
        patience = Patience.of(limit);
    }

    /** Pauses before a further probe. Returns false if the time is over. */
    boolean goesOn(Object lastSeen) {
        if (patience.isOver()) return false;
        WaitObserver.poll(condition + "; last seen: " + lastSeen);
        patience.pause(pause);
        pause = ObjectUtils.min(pause.plus(pause.dividedBy(PARTS_OF_GROWTH)), longestPause);
        return true;
    }
}
