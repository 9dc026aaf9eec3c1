package ferrium;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The gRPC port. It is bound at once, but its server starts only when the first client connects: that takes a third
 * of a node's start, and most nodes are only asked by HTTP.
 */
final class GrpcDoor {
    /** One method: the types of its messages by name, and what it does. */
    record Method(String request, String response, UnaryOperator<GrpcMessage> action) {}

    private static final int BACKLOG = 1024;

    private final ServerSocketChannel channel = ServerSocketChannel.open();
    private final Selector firstClient = Selector.open();
    private GrpcServer server;

    private GrpcDoor(InetSocketAddress address, Tls tls, int maxBytes, Map<String, Map<String, Method>> services)
            throws IOException {
        channel.bind(address, BACKLOG).configureBlocking(false).register(firstClient, SelectionKey.OP_ACCEPT);
        Thread.ofPlatform().daemon().name("grpc-start").start(() -> {
            try (firstClient) {
                while (channel.isOpen() && firstClient.select() == 0) Log.debug("no gRPC client yet");
                start(tls, maxBytes, services);
            } catch (IOException e) {
                Log.warn("cannot serve gRPC: " + e);
            }
        });
    }

    /** @param services by full name their methods, by name */
    static GrpcDoor open(Config config, Tls tls, Defects defects, Map<String, Map<String, Method>> services)
            throws IOException {
        int maxBytes = defects.on(Defect.LARGE_VALUE_REFUSED)
                ? 1 << 20
                : config.network().maxMessageBytes();
        try {
            if (tls == null || !defects.on(Defect.PLAIN_GRPC_ACCEPTED))
                return new GrpcDoor(config.grpc().socket(), tls, maxBytes, services);
            var secure = new GrpcDoor(BothWays.LOOPBACK, tls, maxBytes, services);
            var plain = new GrpcDoor(BothWays.LOOPBACK, null, maxBytes, services);
            BothWays.open(config.grpc().socket(), secure.port(), plain.port());
            return secure;
        } catch (IOException e) {
            throw new IOException("cannot listen on grpc_addr " + config.grpc() + ": " + e.getMessage(), e);
        }
    }

    private int port() {
        return channel.socket().getLocalPort();
    }

    private synchronized void start(Tls tls, int maxBytes, Map<String, Map<String, Method>> services)
            throws IOException {
        if (channel.isOpen()) server = new GrpcServer(channel, tls, maxBytes, services);
    }

    synchronized void close() throws IOException {
        if (server != null) server.close();
        channel.close();
        firstClient.wakeup();
    }
}
