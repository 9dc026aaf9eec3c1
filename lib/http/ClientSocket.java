package http;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import kit.Processors;
import kit.Unchecked;
import tls.ClientTls;

/** A client's end of a connection, in plain text or by TLS. An interrupt ends its waits; it knows what it waits for. */
final class ClientSocket extends Socket {
    static final int CONNECT_LIMIT_MS = 2000;
    static final String NO_CONNECTION = "no connection";
    private static final String NOT_TAKEN = "the request was not taken";
    private final SocketChannel channel = SocketChannel.open();
    private final ClientTls tls;
    /** What is read and written: TLS, or the channel itself. */
    private Socket plain = channel.socket();

    private volatile String missing = NO_CONNECTION;
    private boolean heard;
    private volatile boolean gone;

    ClientSocket(ClientTls tls) throws IOException {
        this.tls = tls;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    /** @param usualMs for the connection, and for each answer in the handshake of TLS; longer on a starved machine */
    @Override
    public void connect(SocketAddress to, int usualMs) throws IOException {
        int limitMs = (int) Processors.stretched(Duration.ofMillis(usualMs)).toMillis();
        try {
            plain.connect(to, limitMs);
        } catch (ConnectException e) {
            throw new ConnectException(e.getMessage() + ": " + to); // the system's own message names no address
        }
        if (!tls.on()) return;
        try {
            plain.setSoTimeout(limitMs);
            plain = tls.over(plain, ((InetSocketAddress) to).getHostString(), ((InetSocketAddress) to).getPort());
            plain.setSoTimeout(0);
        } catch (IOException e) {
            throw gone || e instanceof SocketTimeoutException ? e : new NoHandshake(e);
        }
    }

    /** The thing that did not come about, when its time is over. */
    String missing() {
        return missing;
    }

    /** Whether the server has said anything since it was asked last. */
    boolean hasHeard() {
        return heard;
    }

    /** Returns whether it has ended a write beside an unread answer. Unread bytes of TLS need not be an answer. */
    boolean stopSendingIfAnswered() {
        return Unchecked.orElse(false, () -> {
            if (tls.on() || !missing.equals(NOT_TAKEN) || plain.getInputStream().available() == 0) return false;
            channel.shutdownOutput();
            return true;
        });
    }

    boolean isGone() {
        return gone;
    }

    /** Also when the server closed it or spoke out of turn: okhttp looks here before it uses a connection again. */
    @Override
    public boolean isClosed() {
        try {
            channel.configureBlocking(false);
            boolean quiet = channel.read(ByteBuffer.allocate(1)) == 0;
            channel.configureBlocking(true);
            return !quiet;
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(plain.getInputStream()) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                int count = in.read(into, from, length);
                heard |= count > 0;
                return count;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(plain.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                heard = false;
                missing = NOT_TAKEN;
                out.write(bytes, from, length);
                missing = "no whole answer";
            }
        };
    }

    @Override
    public int getSoTimeout() throws SocketException {
        return plain.getSoTimeout();
    }

    @Override
    public void setSoTimeout(int limitMs) throws SocketException {
        plain.setSoTimeout(limitMs);
    }

    /** At once, without a farewell of TLS, for which a stuck peer could make it wait. */
    @Override
    public void close() {
        gone = true;
        Unchecked.quietly(channel::close);
    }
}
