package systems.log;

import exchange.protocol.KafkaRedirect;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import kit.os.Sockets;
import links.wire.Wire;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A proxy in front of each Kafka broker. Now and then it hangs up on a client, and delivers the request later. The
 * client has often repeated the request by then, and has gone on.
 */
public final class LateRequests implements AutoCloseable {
    private final List<Wire> proxies = new ArrayList<>();
    private final List<KafkaRedirect> redirects = new CopyOnWriteArrayList<>();
    private final AtomicLong delivered = new AtomicLong();
    private final Random random;
    private final int oneIn;
    private final Duration maxDelay;
    private volatile boolean healed;

    /** Delays one in so many requests to the brokers at these addresses. */
    public LateRequests(List<String> brokers, int oneIn, Duration maxDelay, long seed) {
        this.oneIn = oneIn;
        this.maxDelay = maxDelay;
        random = new Random(seed);
        for (String broker : brokers) {
            Wire proxy = Wire.relayedBy("late-requests", "127.0.0.1:0", Wire.to(broker), this::carry);
            proxies.add(proxy);
            redirects.add(new KafkaRedirect(
                    Sockets.address(broker), Sockets.address(proxy.address()).getPort()));
        }
    }

    /** The value of {@code bootstrap.servers} that leads a client through the proxies. */
    public String bootstrap() {
        return proxies.stream().map(Wire::address).collect(Collectors.joining(","));
    }

    /** The number of late requests that a broker has answered. */
    long delivered() {
        return delivered.get();
    }

    /** Delays no further request. */
    void heal() {
        healed = true;
    }

    private void carry(Socket client, Socket server) throws IOException {
        while (true) {
            byte[] request = frame(client);
            if (!healed && !isDiscovery(api(request)) && random.nextInt(oneIn) == 0) {
                client.close();
                LockSupport.parkNanos(random.nextLong(maxDelay.toNanos()));
                ask(server, request);
                delivered.incrementAndGet();
                return;
            }
            client.getOutputStream().write(ask(server, request));
        }
    }

    private byte[] ask(Socket server, byte[] request) throws IOException {
        server.getOutputStream().write(request);
        byte[] answer = frame(server);
        if (KafkaRedirect.concerns(api(request)))
            for (KafkaRedirect redirect : redirects) answer = redirect.applyTo(answer);
        return answer;
    }

    /** Such a request changes nothing, so that its delay would only slow the client down. */
    private static boolean isDiscovery(ApiKeys api) {
        return api == ApiKeys.API_VERSIONS || KafkaRedirect.concerns(api);
    }

    private static ApiKeys api(byte[] request) {
        return ApiKeys.forId(ByteBuffer.wrap(request).getShort(Integer.BYTES));
    }

    private static byte[] frame(Socket from) throws IOException {
        var in = new DataInputStream(from.getInputStream());
        int size = in.readInt();
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size).array();
        in.readFully(frame, Integer.BYTES, size);
        return frame;
    }

    @Override
    public void close() {
        proxies.forEach(Wire::close);
    }
}
