package systems.redis;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;
import links.wire.Wire;

/**
 * A door of its own to a Redis: while it is shut that Redis is out of reach for clients that come this way, and for no
 * others. Before the door there is no TLS, as a certificate names the Redis; behind it there is, if the Redis wants it.
 */
public final class RedisGate implements AutoCloseable {
    private final URI target;
    private final Wire wire;
    private volatile boolean shut;

    private RedisGate(URI target) {
        this.target = target;
        wire = new Wire("redis-gate", "127.0.0.1:0", client -> dial());
    }

    public static RedisGate before(RedisStore store) {
        return new RedisGate(URI.create(store.url()));
    }

    private Socket dial() throws IOException {
        if (shut) throw new IOException("the gate is shut");
        boolean secure = target.getScheme().equals("rediss");
        SocketFactory sockets = secure ? SSLSocketFactory.getDefault() : SocketFactory.getDefault();
        return sockets.createSocket(target.getHost(), target.getPort());
    }

    /** The url of the Redis by way of this gate. */
    public String url() {
        String user = target.getRawUserInfo() == null ? "" : target.getRawUserInfo() + "@";
        return "redis://" + user + wire.address() + (target.getRawPath() == null ? "" : target.getRawPath());
    }

    /** Ends all connections; later ones are closed at once, and the port stays its own. */
    public void shut() {
        shut = true;
        wire.hangUp();
    }

    public void open() {
        shut = false;
    }

    /** What the Redis answers to PING by this way. */
    public String ping() {
        return RedisStore.ping(url());
    }

    /** Bytes that have come out of the Redis this way, counted before a client has them and can answer its own. */
    public long servedBytes() {
        return wire.bytesOfServers();
    }

    @Override
    public void close() {
        wire.close();
    }
}
