package systems.s3;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import kit.UsageError;
import org.junit.jupiter.api.Test;

/** The request that tells whether the server of --at is there. */
class FirstProbeTest {
    private static void probe(int droppedConnections, Duration limit) throws IOException {
        var requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            if (requests.incrementAndGet() <= droppedConnections) throw new IOException("dropped");
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            JudgedServer.requireAnswer(new S3Bucket(url, "", "us-east-1", "id", "key", ""), limit);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aDroppedConnectionIsTriedAgain() {
        assertDoesNotThrow(() -> probe(6, Duration.ofMinutes(1)));
    }

    @Test
    void aServerThatDropsAllIsReported() {
        assertThat(
                assertThrows(UsageError.class, () -> probe(Integer.MAX_VALUE, Duration.ofMillis(1)))
                        .getMessage(),
                containsString("no server answers there"));
    }
}
