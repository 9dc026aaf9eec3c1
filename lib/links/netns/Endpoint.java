package links.netns;

import java.net.Inet4Address;
import java.nio.ByteBuffer;

/**
 * An address of the private network.
 *
 * @param device identifies its packets to the router: a network device, or the name of a simulated node
 */
public record Endpoint(String address, String device) {
    /** The JVM of the case, with all its clients. */
    public static final Endpoint CLIENTS = new Endpoint("10.77.0.1", "lo");

    /** The address as packets have it. */
    int number() {
        return ByteBuffer.wrap(Inet4Address.ofLiteral(address).getAddress()).getInt();
    }
}
