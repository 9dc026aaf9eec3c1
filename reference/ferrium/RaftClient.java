package ferrium;

import static java.nio.charset.StandardCharsets.US_ASCII;

import common.raft.Member;
import common.raft.Reply;
import common.raft.Request;
import common.raft.Transport;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Sends requests to the {@link RaftPort} of other nodes, and keeps one idle connection to each. */
final class RaftClient implements Transport {
    /** A smaller request fits into the socket's buffer, so that writing it cannot block. */
    private static final int LARGE_BYTES = 16 << 10;
    /** A large request gets further time at this rate. */
    private static final int BYTES_PER_MS = 1000;

    /** @param plain the socket below TLS, whose closing never waits */
    private record Connection(Socket plain, DataInputStream in, DataOutputStream out) {
        void close() {
            try {
                plain.close();
            } catch (IOException e) {
                Log.debug("closing a connection: " + e);
            }
        }
    }

    private final Map<Member, Connection> idle = new ConcurrentHashMap<>();
    private final Tls tls;
    private final int limitMs;

    /** @param tls null for plain text */
    RaftClient(Tls tls, int limitMs) {
        this.tls = tls;
        this.limitMs = limitMs;
    }

    @Override
    public Reply send(Member to, Request request) throws IOException {
        Connection old = idle.remove(to);
        try {
            if (old != null) return exchange(to, old, request);
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            Log.debug("node " + to.id() + " has closed its connection: " + e);
        }
        return exchange(to, connect(to), request);
    }

    private Connection connect(Member to) throws IOException {
        var plain = new Socket(Proxy.NO_PROXY);
        try {
            Address address = Address.named(to.address());
            plain.connect(address.socket(), limitMs);
            plain.setTcpNoDelay(true);
            Socket socket = tls == null ? plain : tls.raftClient(plain, address);
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.write(RaftPort.header(to.id()).getBytes(US_ASCII));
            return new Connection(plain, new DataInputStream(new BufferedInputStream(socket.getInputStream())), out);
        } catch (IOException | IllegalArgumentException e) {
            plain.close();
            throw new IOException("cannot connect to " + to.address(), e);
        }
    }

    private Reply exchange(Member to, Connection connection, Request request) throws IOException {
        long bytes = request.payloadBytes();
        int limit = (int) Math.min(Integer.MAX_VALUE, limitMs + bytes / BYTES_PER_MS);
        var written = new CompletableFuture<Void>();
        if (bytes > LARGE_BYTES) closeUnless(written, connection, limit);
        try {
            connection.plain().setSoTimeout(limit);
            request.write(connection.out());
            connection.out().flush();
            written.complete(null);
            Reply reply = Reply.read(connection.in());
            if (idle.putIfAbsent(to, connection) != null) connection.close();
            return reply;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    /** A write to a socket has no timeout of its own. */
    private static void closeUnless(CompletableFuture<Void> written, Connection connection, int limitMs) {
        var _ = written.orTimeout(limitMs, TimeUnit.MILLISECONDS).exceptionally(_ -> {
            connection.close();
            return null;
        });
    }
}
