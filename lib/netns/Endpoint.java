package netns;

import java.net.Inet4Address;
import java.nio.ByteBuffer;

/** An address of the private network, and the device by which its packets reach the router. */
public record Endpoint(String address, String device) {
    /** The JVM of the case, with all its clients. */
    public static final Endpoint CLIENTS = new Endpoint("10.77.0.1", "lo");

    /** The address as packets have it. */
    int number() {
        return ByteBuffer.wrap(Inet4Address.ofLiteral(address).getAddress()).getInt();
    }
}
