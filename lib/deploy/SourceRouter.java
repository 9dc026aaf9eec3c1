package deploy;

import fault.BreakableNode;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kit.os.Sockets;
import wire.Wire;

/**
 * Stands at the one address that a node advertises, and leads each connection over the link of the node that opened
 * it. The operating system tells which process holds the other end.
 *
 * @param links the address of the link from each peer, by the peer's name
 * @param direct the address for everybody else
 */
record SourceRouter(Supplier<List<BreakableNode>> nodes, Map<String, String> links, String direct)
        implements Wire.Dial {
    Wire listen(String name) {
        return new Wire("router-" + name, "127.0.0.1:0", this);
    }

    @Override
    public Socket serverOf(Socket client) throws IOException {
        var connection = new Sockets.Connection(client.getPort(), client.getLocalPort());
        String address = nodes.get().stream()
                .map(BreakableNode::process)
                .filter(node ->
                        links.containsKey(node.id()) && node.connections().contains(connection))
                .findFirst()
                .map(node -> links.get(node.id()))
                .orElse(direct);
        return Wire.to(address).serverOf(client);
    }
}
