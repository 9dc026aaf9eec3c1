package simulation.socket;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import simulation.kernel.SimProcess;
import simulation.machine.MachineCalls;
import simulation.net.Endpoint;
import simulation.net.Host;
import simulation.net.InetSocket;
import simulation.net.IpAddress;
import simulation.net.Network;
import simulation.net.TcpSocket;
import simulation.net.TcpState;

/** Generates the files that describe the network: local names, and the tables of /proc/net. */
final class NetworkFiles {
    private static final String SOCKETS_HEADER =
            "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n";
    private static final String ROUTES = """
        Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
        eth0\t00000000\t00000000\t0001\t0\t0\t0\t00000000\t0\t0\t0
        """;
    private static final int SCOPE_HOST = 0x10;

    private final Network network;
    private final Placeholders placeholders;

    NetworkFiles(Network network, Placeholders placeholders) {
        this.network = network;
        this.placeholders = placeholders;
    }

    void addTo(MachineCalls machine) {
        machine.hostNames(process -> hostOf(process).name());
        var files = machine.files();
        files.add("/etc/hosts", _ -> hosts());
        files.add("/etc/host.conf", _ -> "multi on\n");
        files.add("/etc/nsswitch.conf", _ -> "passwd: files\ngroup: files\nhosts: files dns\n");
        // The lookup of any other name fails at once, at the closed local port.
        files.add("/etc/resolv.conf", _ -> "nameserver 127.0.0.1\n");
        files.add("/proc/net/tcp", process -> table(tcpSockets(hostOf(process)), false));
        files.add("/proc/net/tcp6", process -> table(tcpSockets(hostOf(process)), true));
        files.add("/proc/net/udp", process -> table(hostOf(process).udpSockets(), false));
        files.add("/proc/net/udp6", process -> table(hostOf(process).udpSockets(), true));
        files.add("/proc/net/if_inet6", process -> v6Addresses(hostOf(process)));
        files.add("/proc/net/route", _ -> ROUTES);
    }

    private Host hostOf(SimProcess process) {
        return network.hostOf(process.node().name());
    }

    /** A host's own name has only its IPv4 address, as on the private network in real time. */
    private String hosts() {
        return network.hosts().stream()
                .map(host -> host.v4() + " " + host.name() + "\n" + host.v6() + " ip6-" + host.name() + "\n")
                .collect(Collectors.joining("", "127.0.0.1 localhost\n::1 ip6-localhost ip6-loopback\n", ""));
    }

    /** Listeners come first, as on Linux. Readers rely on that to stop early. */
    static List<TcpSocket> tcpSockets(Host host) {
        return host.tcpSockets().stream()
                .filter(socket -> socket.state() != TcpState.CLOSED)
                .sorted(Comparator.comparing(socket -> socket.state() != TcpState.LISTEN))
                .toList();
    }

    private String table(List<? extends InetSocket> sockets, boolean v6) {
        var text = new StringBuilder(SOCKETS_HEADER);
        var nobody = new Endpoint(v6 ? IpAddress.ANY_V6 : IpAddress.ANY_V4, 0);
        int slot = 0;
        for (InetSocket socket : sockets) {
            if (socket.isV6() != v6) continue;
            text.append(String.format(
                    Locale.ROOT,
                    "%4d: %s %s %02X %08X:%08X 00:00000000 00000000  1000        0 %d 1 0000000000000000 0\n",
                    slot++,
                    hex(socket.local(), v6),
                    hex(Objects.requireNonNullElse(socket.remote(), nobody), v6),
                    socket.state().number(),
                    socket.unacknowledged(),
                    socket.available(),
                    placeholders.inodeOf(socket)));
        }
        return text.toString();
    }

    /** Linux prints an address as words in the machine's byte order. */
    private static String hex(Endpoint endpoint, boolean v6) {
        HexFormat digits = HexFormat.of().withUpperCase();
        ByteBuffer words =
                ByteBuffer.wrap(SocketAddresses.bytes(endpoint.address(), v6)).order(ByteOrder.LITTLE_ENDIAN);
        var text = new StringBuilder();
        while (words.hasRemaining()) text.append(digits.toHexDigits(words.getInt()));
        return text + ":" + digits.toHexDigits((short) endpoint.port());
    }

    private static String v6Addresses(Host host) {
        return Interface.allOf(host).stream()
                .map(link -> "%s %02x %02x %02x 80 %8s\n"
                        .formatted(
                                HexFormat.of().formatHex(link.v6().ip().bytes()),
                                link.index(),
                                link.v6().prefixBits(),
                                link.isLoopback() ? SCOPE_HOST : 0,
                                link.name()))
                .collect(Collectors.joining());
    }
}
