package kit.os;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import kit.Skipped;
import kit.Unchecked;

/** Addresses and connections. Those of other processes are {@link Skipped} where the system does not tell them. */
public final class Sockets {
    /** One end of a TCP connection within this machine. */
    public record Connection(int localPort, int remotePort) {
        public Connection reversed() { return new Connection(remotePort, localPort); }

        @Override public String toString() { return "between the ports " + localPort + " and " + remotePort; }
    }

    /** A TCP socket; one that listens has the remote port 0. */
    public record Entry(InetSocketAddress local, InetSocketAddress remote) {
        public boolean listens() { return remote.getPort() == 0; }
    }

    private Sockets() {}

    /** The listening and established sockets in the network namespace of a process, on Linux. */
    public static List<Entry> inNamespaceOf(long pid) {
        return Unchecked.orElse(List.of(), () -> OperatingSystem.here().socketTable(pid));
    }

    /** TCP ports on which this process listens, of IPv4 and IPv6. */
    public static Set<Integer> listening(long pid) {
        return Unchecked.orThrow(() -> OperatingSystem.here().listening(pid),
            e -> new Skipped("cannot list the ports of process " + pid + ": " + e.getMessage()));
    }

    /** Connections that clients hold open to {@code host:port} of IPv4. */
    public static int established(String address) {
        return Unchecked.orThrow(() -> OperatingSystem.here().established(address),
            e -> new Skipped("cannot list the connections to " + address + ": " + e.getMessage()));
    }

    /** As {@link #listening}; none where it has just ended, or the system does not tell. */
    public static Set<Integer> listeningIfKnown(long pid) {
        return Unchecked.orElse(Set.of(), () -> OperatingSystem.here().listening(pid));
    }

    /** Reads {@code host:port}. @throws IllegalArgumentException for anything else */
    public static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) throw new IllegalArgumentException(text + " is not of the form host:port");
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    /** Connects to {@code host:port} within the limit. */
    public static Socket connect(String address, int limitMs) throws IOException {
        var socket = new Socket(); // it closes itself when it cannot connect
        socket.connect(address(address), limitMs);
        return socket;
    }
}
