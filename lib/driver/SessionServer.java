package driver;

import java.net.Socket;
import java.util.Set;

/**
 * A server whose clients hold something, such as a message or a lock: a {@link QueueServer} or a
 * {@link CoordinationServer}. Each client gets an address of its own for the first port, which cases can cut. It leads
 * to the client's node, or to the next one while that is down, so a client must not discover other addresses.
 */
public interface SessionServer extends Server {
    /** The size of a cluster. Two nodes must outlive one that is killed, three also one that is paused or cut off. */
    default int nodes() {
        return 3;
    }

    /** By default a node serves when its first port takes a connection. No case asks which node leads. */
    @Override
    default Told tell(Place node) throws Exception {
        new Socket(node.hostOf(ports().getFirst()), node.portOf(ports().getFirst())).close();
        return Told.noLeader();
    }

    /** The optional promises that the server makes. A case that needs another one is skipped, and says so. */
    Set<? extends Enum<?>> features();
}
