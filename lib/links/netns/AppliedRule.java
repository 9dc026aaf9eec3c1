package links.netns;

/** A {@link PacketRule} that a {@link Fabric} has put in force. */
public abstract class AppliedRule {
    /** The number of packets that it has affected; it stays after the release. */
    public abstract long affected();

    /** Lets packets pass again. A second call does nothing. */
    abstract void end();
}
