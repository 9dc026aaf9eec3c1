package deploy;

import fault.BreakableNode;
import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kit.os.Sockets;
import links.wire.Wire;

/**
 * Stands at the one address that a node advertises, and leads each connection over the link of the node that opened
 * it. The operating system tells which process holds the other end.
 */
final class SourceRouter implements Wire.Dial {
    private final Supplier<List<BreakableNode>> nodes;
    private final Map<String, String> links;
    private final String direct;
    private final Map<Sockets.Connection, String> routes = new HashMap<>();
    private long readNanos = System.nanoTime();

    /** Takes the address of the link from each peer, by the peer's name, and the address for everybody else. */
    SourceRouter(Supplier<List<BreakableNode>> nodes, Map<String, String> links, String direct) {
        this.nodes = nodes;
        this.links = links;
        this.direct = direct;
    }

    Wire listen(String name) {
        return new Wire("router-" + name, "127.0.0.1:0", this);
    }

    @Override
    public Socket serverOf(Socket client) throws IOException {
        var connection = new Sockets.Connection(client.getPort(), client.getLocalPort());
        return Wire.to(route(connection, System.nanoTime())).serverOf(client);
    }

    /** Socket tables are slow to read, so one reading serves all connections that were waiting for it. */
    private synchronized String route(Sockets.Connection connection, long acceptedNanos) {
        if (readNanos < acceptedNanos) {
            readNanos = System.nanoTime();
            routes.clear();
            nodes.get().stream()
                    .map(BreakableNode::process)
                    .filter(node -> links.containsKey(node.id()))
                    .forEach(node -> node.connections().forEach(held -> routes.put(held, links.get(node.id()))));
        }
        return routes.getOrDefault(connection, direct);
    }
}
