package links.netns;

import java.util.OptionalInt;

/**
 * An action on the selected packets of one direction.
 *
 * @param port selects only the TCP and UDP packets that go to it or come from it
 */
public record PacketRule(Endpoint from, Endpoint to, Traffic traffic, OptionalInt port, PacketAction action) {
    /** Requests come from the side that has opened the connection. */
    public enum Traffic {
        ALL,
        REQUESTS,
        REPLIES
    }
}
