package http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import kit.Unchecked;
import kit.verdict.RequestOutcome;
import links.wire.Wire;
import org.junit.jupiter.api.Test;

/** A server ends while a GET waits on a kept connection. */
class GoneServerTest {
    private static void answerOnceAndEnd(ServerSocket server) throws IOException {
        try (var client = server.accept()) {
            server.close();
            var _ = Wire.head(client);
            client.getOutputStream().write("HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n".getBytes(UTF_8));
            var _ = Wire.head(client);
        }
    }

    @Test
    void aRefusedRepeatIsTheLastAttempt() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var http = new Http(
                        "n1", "http://127.0.0.1:" + server.getLocalPort(), Duration.ofMinutes(1), Listener.NONE)) {
            Thread.ofVirtual().start(() -> Unchecked.run(() -> answerOnceAndEnd(server)));
            http.get("/").send();
            NoAnswer none = assertTimeoutPreemptively(
                    Duration.ofSeconds(10),
                    () -> assertThrows(NoAnswer.class, () -> http.get("/").send()));
            assertThat(none.getMessage(), containsString("refused"));
            assertThat("the first attempt was sent", RequestOutcome.of(none), is(RequestOutcome.UNKNOWN));
        }
    }
}
