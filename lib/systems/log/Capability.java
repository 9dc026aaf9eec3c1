package systems.log;

/** What can be observed or set on a target, never whether it keeps a requirement (docs/contracts/log.md). */
public enum Capability {
    TERM_VISIBLE("terms are not visible"),
    TUNABLE_TIMEOUTS("timeouts not tunable"),
    PER_NODE_READ("what one node stores cannot be read"),
    LINK_FAULTS("links between nodes cannot be broken; a driver needs peerPorts(), and nodes that reach each other"
        + " only by the addresses of peer()"),
    CLIENT_PINNING("clients cannot be held to one side"),
    /** The leader of a partition tells which replicas are in sync. */
    IN_SYNC_VISIBLE("which replicas are in sync is not told"),
    /** The replicas of a partition can be chosen when it is created. */
    REPLICA_PLACEMENT("where replicas are cannot be chosen"),
    /** A topic can ask for more or fewer replicas than a quorum, or for other limits. */
    TOPIC_SETTINGS("topics have no settings"),
    /** A topic can be deleted, and be given more partitions. */
    TOPIC_CHANGES("topics are neither deleted nor made wider"),
    /** Followers ask the leader on connections that they open, and by no other. */
    FOLLOWERS_DIAL("nodes talk over whichever connection there is, so that a cut in one direction is none"),
    CONSUMER_GROUPS("there are no consumer groups"),
    /** What a producer sends again is there once, and in its place. */
    IDEMPOTENT_PRODUCERS("what is sent again is there twice"),
    TRANSACTIONS("there are no transactions");

    private final String otherwise;

    Capability(String otherwise) { this.otherwise = otherwise; }

    /** Why a case that needs it is skipped. */
    public String otherwise() { return otherwise; }
}
