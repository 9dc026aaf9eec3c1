import io.microraft.RaftEndpoint;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** MicroRaft brings no transport. This one has a TCP connection to each peer, and drops what it cannot send. */
final class MicroRaftTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(MicroRaftTransport.class);
    private static final MicroRaftSerializer.Codec<RaftMessage> CODEC =
            new MicroRaftSerializer.Codec<>(RaftMessage.class);
    private static final int QUEUED_MESSAGES = 256;
    private static final int CONNECT_TIMEOUT_MS = 500;

    private final Map<Integer, InetSocketAddress> addresses;
    private final Map<Integer, Link> links = new ConcurrentHashMap<>();

    MicroRaftTransport(Map<Integer, InetSocketAddress> addresses) {
        this.addresses = addresses;
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        if (!linkTo(target).queue.offer(CODEC.serialize(message))) LOG.debug("dropped a message to {}", target);
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return linkTo(endpoint).connected;
    }

    private Link linkTo(RaftEndpoint endpoint) {
        return links.computeIfAbsent((Integer) endpoint.getId(), id -> {
            var link = new Link();
            Thread.ofPlatform().name("send-" + id).start(() -> link.sendTo(addresses.get(id)));
            return link;
        });
    }

    /** Receives in the background until the process ends. */
    void listen(InetSocketAddress address, Consumer<RaftMessage> handler) {
        Thread.ofPlatform().name("accept").start(() -> {
            try (var listener = new ServerSocket(address.getPort(), 0, address.getAddress())) {
                while (true) {
                    Socket peer = listener.accept();
                    Thread.ofPlatform().name("receive").start(() -> receive(peer, handler));
                }
            } catch (IOException e) {
                ExampleNode.exit(e);
            }
        });
    }

    private static void receive(Socket peer, Consumer<RaftMessage> handler) {
        try (var in = new BufferedInputStream(peer.getInputStream())) {
            while (true) handler.accept(CODEC.read(in));
        } catch (IOException e) {
            LOG.info("a peer has left: {}", e.toString());
        }
    }

    private static final class Link {
        final BlockingQueue<byte[]> queue = new ArrayBlockingQueue<>(QUEUED_MESSAGES);
        volatile boolean connected;

        void sendTo(InetSocketAddress address) {
            try {
                while (true) sendUntilFailure(address, queue.take());
            } catch (InterruptedException e) {
                ExampleNode.exit(e);
            }
        }

        private void sendUntilFailure(InetSocketAddress address, byte[] first) throws InterruptedException {
            try (var socket = new Socket()) {
                socket.setTcpNoDelay(true);
                socket.connect(address, CONNECT_TIMEOUT_MS);
                connected = true;
                socket.getOutputStream().write(first);
                while (true) socket.getOutputStream().write(queue.take());
            } catch (IOException _) {
                connected = false;
                queue.clear();
            }
        }
    }
}
