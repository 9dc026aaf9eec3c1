package systems.fetchbox;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import links.wire.Wire;

/**
 * A small HTTP server on 127.0.0.1 that answers as it is told, also in ways that no proper server would, and writes
 * down what it was asked.
 */
public final class ScriptedServer implements AutoCloseable {
    private final String name;
    private final Queue<Asked> journal = new ConcurrentLinkedQueue<>();
    private final AtomicInteger atATime = new AtomicInteger();
    private final AtomicInteger mostAtATime = new AtomicInteger();
    private final Function<Asked, Answer> script;
    private final Wire wire;

    /** @param name in its journal; @param script chooses the answer to each request */
    ScriptedServer(String name, Function<Asked, Answer> script) {
        this.name = name;
        this.script = script;
        wire = new Wire(name, "127.0.0.1:0", this::answer);
    }

    String url() { return "http://" + wire.address(); }

    /** In the order of arrival. */
    List<Asked> asked() { return List.copyOf(journal); }

    /** How many requests it had under way at a time, at most. */
    int mostAtATime() { return mostAtATime.get(); }

    /** No server stands behind this wire: the connection ends with the answer. */
    private Socket answer(Socket client) throws IOException {
        client.setTcpNoDelay(true);
        Asked asked = read(Wire.head(client));
        journal.add(asked);
        var connection = new Connection(client);
        try {
            script.apply(asked).give(asked, connection);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            connection.end();
        }
        throw new EOFException("answered");
    }

    private Asked read(String head) {
        List<String> lines = head.lines().takeWhile(line -> !line.isEmpty()).toList();
        String[] words = lines.getFirst().split(" ");
        Map<String, String> headers = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            String header = line.replaceFirst(":.*", "").toLowerCase(Locale.ROOT);
            headers.merge(header, line.replaceFirst("[^:]*:\\s*", ""), (one, other) -> one + ", " + other);
        }
        return new Asked(name, words[0], words.length > 1 ? words[1] : "", headers, System.nanoTime());
    }

    /**
     * Its request is under way until the answer begins: a client that has that may ask for more, before the thread that
     * gave it runs on.
     */
    private final class Connection extends Socket {
        private final Socket client;
        private final AtomicBoolean underWay = new AtomicBoolean(true);

        Connection(Socket client) {
            this.client = client;
            mostAtATime.accumulateAndGet(atATime.incrementAndGet(), Math::max);
        }

        void end() {
            if (underWay.compareAndSet(true, false)) atATime.decrementAndGet();
        }

        /** Answers ask for it when they have something to say. */
        @Override public OutputStream getOutputStream() throws IOException {
            end();
            return client.getOutputStream();
        }

        @Override public InputStream getInputStream() throws IOException { return client.getInputStream(); }

        @Override public void setSoLinger(boolean on, int seconds) throws SocketException {
            client.setSoLinger(on, seconds);
        }
    }

    @Override public void close() { wire.close(); }
}
