package common.raft;

/** A request that has failed. It may still take effect. */
public abstract sealed class RaftException extends RuntimeException {
    private RaftException(String message) {
        super(message, null, false, false);
    }

    /** This member does not lead, or has stopped leading meanwhile. */
    public static final class NotLeader extends RaftException {
        NotLeader() {
            super("this node does not lead");
        }
    }

    /** No quorum has answered in time. */
    public static final class TimedOut extends RaftException {
        TimedOut() {
            super("timed out: the outcome is not known");
        }
    }
}
