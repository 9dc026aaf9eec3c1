package common.raft;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a member at one moment.
 *
 * @param applied the last entry that is committed and applied
 * @param snapshot the last entry that the snapshot replaces
 * @param followers by id; empty unless this member leads
 */
public record Status(
        Role role,
        long term,
        Optional<Member> leader,
        long lastIndex,
        Position applied,
        Position snapshot,
        Membership membership,
        Map<String, Progress> followers) {
    public enum Role {
        LEARNER,
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /** How far a follower's log is known to agree with the leader's, and how long ago it last answered. */
    public record Progress(long matchIndex, Duration silence) {}

    /** Whether this leader knows that the follower has the entry at this index. */
    public boolean hasReplicated(String follower, long index) {
        return followers.containsKey(follower) && followers.get(follower).matchIndex() >= index;
    }
}
