package kit.simulated;

/** The events of a simulated node that can trigger a fault. Each follows its call, unless its name says otherwise. */
public enum NodeEvent {
    /** Any of the others. */
    CALL,
    BEFORE_SEND,
    /** A message to another node. */
    SEND,
    RECEIVE,
    /** A message to a client. */
    REPLY,
    /** A write to a file. */
    WRITE,
    BEFORE_SYNC,
    SYNC,
    BEFORE_RENAME,
    RENAME,
    DELETE,
    /** A line on the standard output or error, other than a {@link #ROLE}. */
    LOG,
    /** A line that announces the node's new role. */
    ROLE;

    /** As a place, it matches each event. */
    public static final String ANY = "any";
    /** As a place, it prefers the places that are rarely seen. */
    public static final String RARE = "rare";

    public boolean includes(NodeEvent other) {
        return this == CALL || this == other;
    }
}
