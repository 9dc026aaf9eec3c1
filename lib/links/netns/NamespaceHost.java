package links.netns;

import cluster.Machine;
import cluster.RealMachine;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import kit.ChildProcess;
import kit.SetupError;
import kit.Unchecked;
import kit.os.Namespaces;
import kit.os.OperatingSystem;
import kit.os.Sockets;

/** The network namespace and host name of one node. A process holds them, which ends when this JVM does. */
final class NamespaceHost extends VirtualHost {
    private static final int MAX_HOSTS = 254;
    /** Both ends of the veth pair have one MAC address and no ARP, so that only routes decide where a packet goes. */
    private static final String HOLDER = """
        "$0" -batch - <<END || exit
        link set lo up
        link add eth0 address 02:00:00:00:00:01 type veth peer name $2 address 02:00:00:00:00:01 netns $4
        address add $1/16 dev eth0
        link set eth0 arp off up
        route add default via $5
        END
        { hostname "$3"; echo 0 >"$6"/net/ipv4/ip_unprivileged_port_start; } 2>/dev/null
        # every kernel has this congestion control, and it is faster on veth than one that paces packets
        { echo reno >"$6"/net/ipv4/tcp_congestion_control; } 2>/dev/null
        echo ready
        read -r never
        """;

    private static final Map<Integer, NamespaceHost> OPEN = new TreeMap<>();
    private static final AtomicInteger DEVICES = new AtomicInteger();

    private final int number;
    private final Endpoint endpoint;
    private final Process holder;

    private NamespaceHost(int number, String nodeName) {
        super(nodeName);
        this.number = number;
        endpoint = new Endpoint("10.77.1." + number, "host" + DEVICES.incrementAndGet());
        var command = ChildProcess.of(
                Namespaces.program("unshare"),
                "--net",
                "--uts",
                "sh",
                "-c",
                HOLDER,
                Namespaces.program("ip"),
                endpoint.address(),
                endpoint.device(),
                name(),
                String.valueOf(ProcessHandle.current().pid()),
                Endpoint.CLIENTS.address(),
                OperatingSystem.here().kernelSettings().toString());
        holder = Unchecked.get(
                "cannot create the host " + name(),
                () -> command.redirectErrorStream(true).start());
    }

    static synchronized List<NamespaceHost> create(List<String> nodeNames) {
        Router router = Router.get();
        if (OPEN.size() + nodeNames.size() > MAX_HOSTS)
            throw new SetupError("a private network has at most " + MAX_HOSTS + " hosts");
        List<NamespaceHost> hosts = new ArrayList<>();
        try {
            for (int number = 1; hosts.size() < nodeNames.size(); number++)
                if (!OPEN.containsKey(number))
                    hosts.add(
                            OPEN.computeIfAbsent(number, free -> new NamespaceHost(free, nodeNames.get(hosts.size()))));
            HostNames.publish(NamespaceFabric.INSTANCE.hostsFile());
            hosts.forEach(NamespaceHost::awaitReady);
            router.connect(hosts.stream().map(NamespaceHost::endpoint).toList());
            return hosts;
        } catch (RuntimeException e) {
            hosts.forEach(NamespaceHost::close);
            throw e;
        }
    }

    static synchronized List<VirtualHost> all() {
        return List.copyOf(OPEN.values());
    }

    private void awaitReady() {
        String line =
                Unchecked.get(() -> holder.inputReader(StandardCharsets.UTF_8).readLine());
        if (!"ready".equals(line)) throw new SetupError("cannot create the host " + name() + ": " + line);
    }

    @Override
    public Endpoint endpoint() {
        return endpoint;
    }

    @Override
    public Machine machine() {
        return new RealMachine(
                List.of(Namespaces.program("nsenter"), "--target", String.valueOf(holder.pid()), "--net", "--uts"));
    }

    @Override
    int connectionsFrom(VirtualHost other) {
        List<Sockets.Entry> sockets = Sockets.inNamespaceOf(holder.pid());
        List<Integer> served = sockets.stream()
                .filter(Sockets.Entry::listens)
                .map(it -> it.local().getPort())
                .toList();
        return (int) sockets.stream()
                .filter(it -> served.contains(it.local().getPort()))
                .filter(it -> it.remote()
                        .getAddress()
                        .getHostAddress()
                        .equals(other.endpoint().address()))
                .count();
    }

    @Override
    List<InetSocketAddress> listening() {
        return Sockets.inNamespaceOf(holder.pid()).stream()
                .filter(Sockets.Entry::listens)
                .map(Sockets.Entry::local)
                .toList();
    }

    @Override
    public void close() {
        holder.destroyForcibly();
        synchronized (NamespaceHost.class) {
            OPEN.remove(number, this);
        }
    }
}
