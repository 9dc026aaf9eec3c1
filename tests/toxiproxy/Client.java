package toxiproxy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A connection through a proxy to an {@link Echo}, and how long bytes take there and back. */
public final class Client implements AutoCloseable {
    private static final long ENOUGH_BYTES = 100_000;
    private static final int READ_LIMIT_MS = 20_000;
    /** Not the common pool, which may have a single thread. */
    private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

    private final Socket socket;

    /** @param address {@code host:port} */
    public Client(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        socket = new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_LIMIT_MS);
    }

    public static double msSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e6;
    }

    public void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    public int readWithin(int limitMs) throws IOException {
        socket.setSoTimeout(limitMs);
        try {
            return socket.getInputStream().read();
        } finally {
            socket.setSoTimeout(READ_LIMIT_MS);
        }
    }

    public void reads(String text) throws IOException {
        assertThat(new String(socket.getInputStream().readNBytes(text.length()), StandardCharsets.US_ASCII), is(text));
    }

    /** Sends text and waits until it is back. */
    public double roundTripMs(String text) throws IOException {
        long start = System.nanoTime();
        send(text);
        reads(text);
        return msSince(start);
    }

    /** Sends numbers one by one and reads them in their order. */
    public double piecesMs(int count) throws IOException {
        long start = System.nanoTime();
        var text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            send(i + ",");
            text.append(i).append(',');
        }
        reads(text.toString());
        return msSince(start);
    }

    /** Sends in a thread of its own, so that a slow way back does not block it. */
    public double echoMs(int sizeBytes) throws IOException {
        long start = System.nanoTime();
        THREADS.execute(() -> {
            try {
                socket.getOutputStream().write(new byte[sizeBytes]);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        socket.getInputStream().skipNBytes(sizeBytes);
        return msSince(start);
    }

    /** The connection ends, in order or by a reset. */
    public void isEnded() throws IOException {
        try {
            assertThat(socket.getInputStream().read(), is(-1));
        } catch (SocketException reset) {
            assertThat(reset.getMessage(), containsString("reset"));
        }
    }

    /** Each byte that is sent meanwhile comes back in its place. */
    public void carriesAllWhile(Runnable changes) throws Exception {
        var goOn = new AtomicBoolean(true);
        var sentBytes = new AtomicLong();
        var sending = CompletableFuture.runAsync(() -> sendWhile(goOn, sentBytes), THREADS);
        var back = CompletableFuture.supplyAsync(this::intactBytes, THREADS);
        do changes.run();
        while (sentBytes.get() < ENOUGH_BYTES); // proxies of this JVM change in no time
        goOn.set(false);
        sending.get();
        assertThat("each byte in its place", back.get(), is(sentBytes.get()));
    }

    /** The byte of a stream at a position; never the 'Q' which ends an echo, until the last. */
    private static byte byteAt(long position) {
        return (byte) ((position ^ position >>> 9) % 63 + 1);
    }

    /** Slower than the toxics allow: on a full line Toxiproxy itself waits for seconds before it changes a toxic. */
    private void sendWhile(AtomicBoolean goOn, AtomicLong sentBytes) {
        try {
            var piece = new byte[2_000];
            while (goOn.get()) {
                for (int i = 0; i < piece.length; i++) piece[i] = byteAt(sentBytes.getAndIncrement());
                socket.getOutputStream().write(piece);
                LockSupport.parkNanos(500_000);
            }
            socket.getOutputStream().write('Q');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads to the last byte, and returns how many of the stream came one after the other as they were sent. */
    private long intactBytes() {
        try {
            var in = new BufferedInputStream(socket.getInputStream());
            for (long position = 0; ; position++) if ((byte) in.read() != byteAt(position)) return position;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
