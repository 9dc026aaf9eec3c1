package links.netns;

import cluster.Machine;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The address, host name and ports that one node has for itself. */
public abstract class VirtualHost implements AutoCloseable {
    private final String name;

    VirtualHost(String nodeName) {
        name = nodeName.replaceAll("[^A-Za-z0-9]+", "-").replaceAll("^-|-$", "");
    }

    public final String name() {
        return name;
    }

    public abstract Endpoint endpoint();

    /** The machine for the node's programs. */
    public abstract Machine machine();

    /** The TCP connections that another host holds open to this one. */
    abstract int connectionsFrom(VirtualHost other);

    /** The addresses of its listening TCP sockets. */
    abstract List<InetSocketAddress> listening();

    /** The ports that are open on its loopback addresses alone, where no other host reaches them. */
    public final Set<Integer> loopbackOnlyPorts() {
        Map<Boolean, Set<Integer>> byLoopback = listening().stream()
                .collect(Collectors.partitioningBy(
                        it -> it.getAddress().isLoopbackAddress(),
                        Collectors.mapping(InetSocketAddress::getPort, Collectors.toCollection(TreeSet::new))));
        byLoopback.get(true).removeAll(byLoopback.get(false));
        return byLoopback.get(true);
    }

    @Override
    public abstract void close();
}
