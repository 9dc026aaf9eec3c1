package links.netns;

import java.util.function.Consumer;

/** What a fault does to each packet that it selects. */
@FunctionalInterface
interface PacketEffect {
    /** Passes the packet on now, later, twice or never. Returns whether the packet was affected. */
    boolean apply(Packet packet, Consumer<Packet> onward);

    /** Called when the fault is undone. */
    default void end() {}
}
