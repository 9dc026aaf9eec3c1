package ferrium;

import static java.nio.charset.StandardCharsets.US_ASCII;

import common.raft.Reply;
import common.raft.Request;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * The port at which a node takes the requests of {@link RaftClient}. A connection begins with a header that names
 * this node. Any other header gets an HTTP error, so that a probe of the link has an answer.
 */
final class RaftPort implements Closeable {
    private static final int IDLE_LIMIT_MS = 60_000;
    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final String HEADER_END = "\r\n\r\n";

    @FunctionalInterface
    interface Handler {
        Reply handle(Request request) throws IOException;
    }

    private final ServerSocket socket;
    private final String header;

    /** @param tls null for plain text */
    RaftPort(Address address, String nodeId, Tls tls) throws IOException {
        header = header(nodeId);
        socket = tls == null ? new ServerSocket() : tls.raftServer();
        try {
            socket.bind(address.socket());
        } catch (IOException e) {
            socket.close();
            throw new IOException("cannot listen on raft_addr " + address + ": " + e.getMessage(), e);
        }
    }

    static String header(String nodeId) {
        return "RAFT " + nodeId + HEADER_END;
    }

    int number() {
        return socket.getLocalPort();
    }

    void serve(Handler handler) {
        Thread.ofPlatform().daemon().name("raft-port").start(() -> {
            while (!socket.isClosed()) {
                try {
                    Socket peer = socket.accept();
                    Thread.ofPlatform().daemon().name("raft-peer").start(() -> answer(peer, handler));
                } catch (IOException e) {
                    Log.debug("raft port: " + e);
                }
            }
        });
    }

    private void answer(Socket peer, Handler handler) {
        try (peer) {
            peer.setTcpNoDelay(true);
            peer.setSoTimeout(IDLE_LIMIT_MS);
            var in = new DataInputStream(new BufferedInputStream(peer.getInputStream()));
            if (!readHeader(in).equals(header)) {
                peer.getOutputStream().write(("HTTP/1.0 400 Bad Request" + HEADER_END).getBytes(US_ASCII));
                return;
            }
            while (true)
                peer.getOutputStream().write(handler.handle(Request.read(in)).encode());
        } catch (IOException e) {
            Log.debug("raft peer: " + e);
        }
    }

    private static String readHeader(InputStream in) throws IOException {
        var text = new StringBuilder();
        while (text.length() < MAX_HEADER_BYTES && text.indexOf(HEADER_END, text.length() - HEADER_END.length()) < 0) {
            int next = in.read();
            if (next < 0) throw new EOFException();
            text.append((char) next);
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
