package http;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** For tests of a client: a server that says, byte for byte, what the test wants. */
abstract class ByteServer {
    static final String OK = "HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok";

    /** What a connection does; it is closed afterwards. */
    interface Script {
        void play(Socket socket, InputStream in) throws Exception;
    }

    final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    final AtomicInteger connections = new AtomicInteger();
    /** Who plays on which. */
    private final Map<Socket, Thread> playing = new ConcurrentHashMap<>();

    private Thread accepting;
    ServerSocket server;
    Http client;
    Script script;

    @BeforeEach
    void start() throws Exception {
        listen(0);
        client = new Http("n1", "http://127.0.0.1:" + server.getLocalPort(), Duration.ofSeconds(5), Listener.NONE);
    }

    private void listen(int port) throws IOException {
        var listening = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        server = listening;
        accepting = Thread.ofVirtual().start(() -> {
            while (true) {
                try {
                    Socket socket = listening.accept();
                    connections.incrementAndGet();
                    playing.put(socket, Thread.ofVirtual().start(() -> play(socket)));
                } catch (IOException e) {
                    return;
                }
            }
        });
    }

    /** As a process that is killed and started again at the same port. @param reset whether its connections end by a reset */
    void restart(boolean reset) throws Exception {
        server.close();
        accepting.join();
        for (var on : playing.entrySet()) {
            if (reset && !on.getKey().isClosed()) on.getKey().setSoLinger(true, 0);
            on.getKey().close();
            on.getValue().join(); // until then, the system may not have closed it
        }
        playing.clear();
        listen(server.getLocalPort());
    }

    private void play(Socket socket) {
        try (socket) {
            script.play(socket, socket.getInputStream());
        } catch (Exception e) {
            // the client went away
        }
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    /** Answers each request on a connection with these, one after the other, and closes. */
    void answers(String... answers) {
        script = (socket, in) -> {
            for (String answer : answers) {
                asked.add(request(in));
                socket.getOutputStream().write(answer.getBytes(StandardCharsets.ISO_8859_1));
            }
        };
    }

    /** A request's head and, by its content-length, its body. */
    static String request(InputStream in) throws IOException {
        var text = new StringBuilder();
        while (text.indexOf("\r\n\r\n") < 0) {
            int b = in.read();
            if (b < 0) throw new IOException("no more");
            text.append((char) b);
        }
        var length = java.util.regex.Pattern.compile("content-length: (\\d+)").matcher(text);
        if (length.find())
            text.append(new String(in.readNBytes(Integer.parseInt(length.group(1))), StandardCharsets.ISO_8859_1));
        return text.toString();
    }
}
