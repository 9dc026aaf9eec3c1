package http;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import kit.Patience;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;
import tls.ClientTls;

/** The connections of one client to one address, by okhttp and by the raw client. They are closed together. */
final class Connections extends SocketFactory implements Closeable {
    private final InetSocketAddress address;
    private final ClientTls tls;
    private final OkHttpClient okhttp = OkHttpRequest.client(this);
    private final OkHttpClient unpooled =
        okhttp.newBuilder().connectionPool(new ConnectionPool(0, 1, TimeUnit.SECONDS)).build();
    private final Set<ClientSocket> made = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;
    volatile ConnectionReuse reuse = ConnectionReuse.FOR_READS;

    Connections(InetSocketAddress address, ClientTls tls) {
        this.address = address;
        this.tls = tls;
    }

    /** @param raw whether okhttp is to be left out */
    Answer exchange(RawRequest request, boolean raw, Patience patience) throws IOException {
        var ordinary = raw ? Optional.<OkHttpRequest>empty() : OkHttpRequest.like(request, address);
        OkHttpClient client = reuse.allows(request.method()) ? okhttp : unpooled;
        if (ordinary.isPresent()) return ordinary.get().send(client, patience);
        return request.send(createSocket(), address, patience);
    }

    @Override public ClientSocket createSocket() throws IOException {
        made.removeIf(ClientSocket::isGone);
        var socket = new ClientSocket(tls);
        made.add(socket);
        if (!closed) return socket;
        socket.close();
        throw new SocketException("the client is closed");
    }

    @Override public Socket createSocket(String to, int port) { throw new UnsupportedOperationException(); }

    @Override public Socket createSocket(InetAddress to, int port) { throw new UnsupportedOperationException(); }

    @Override public Socket createSocket(String to, int port, InetAddress by, int at) { return createSocket(to, port); }

    @Override public Socket createSocket(InetAddress to, int port, InetAddress by, int at) {
        return createSocket(to, port);
    }

    @Override public void close() {
        closed = true;
        made.forEach(ClientSocket::close);
        okhttp.connectionPool().evictAll();
    }
}
