package common.raft;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Election timeouts are counted in ticks, so that a member which was paused or starved does not blame the others. */
public record Timing(int electionMinMs, int electionMaxMs, int heartbeatMs) {
    private static final int TICKS_PER_HEARTBEAT = 3;

    long heartbeatNanos() {
        return TimeUnit.MILLISECONDS.toNanos(heartbeatMs);
    }

    long tickNanos() {
        return heartbeatNanos() / TICKS_PER_HEARTBEAT;
    }

    /** For so long after a leader's message, a follower refuses to vote (§4.2.3). */
    long loyaltyTicks() {
        return ticks(electionMinMs);
    }

    /** A leader steps down if no quorum has answered for so long (§6.2). */
    long quorumTicks() {
        return 2 * ticks(electionMaxMs);
    }

    long randomElectionTicks() {
        return ThreadLocalRandom.current().nextLong(ticks(electionMinMs), ticks(electionMaxMs) + 1);
    }

    /** The first timeout after a start can be short, because a pre-vote disturbs no leader. */
    long randomFirstElectionTicks() {
        return ThreadLocalRandom.current().nextLong(TICKS_PER_HEARTBEAT, 2 * TICKS_PER_HEARTBEAT);
    }

    private long ticks(long ms) {
        return ms * TICKS_PER_HEARTBEAT / heartbeatMs;
    }
}
