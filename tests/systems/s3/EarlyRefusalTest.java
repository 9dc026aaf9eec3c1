package systems.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import http.Listener;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import kit.Unchecked;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;

/** A server may refuse an upload by its headers, and close the connection before the body arrives. */
class EarlyRefusalTest {
    private static final int BODY_BYTES = 20;
    private static final String REFUSAL =
            "HTTP/1.1 412 Precondition Failed\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";

    @Test
    void theRefusalOfASmallUploadIsRead() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(30_000);
            var bucket = new S3Bucket("http://127.0.0.1:" + server.getLocalPort(), "b", "eu-1", "id", "secret");
            var body = RequestBody.fromContentProvider(() -> bodyAfterRefusal(server), BODY_BYTES, "text/plain");
            try (var sdk = new S3Sdk("s3", bucket, Listener.NONE)) {
                var answer = sdk.ask(s3 -> s3.putObject(r -> r.bucket("b").key("k"), body));
                assertThat(answer.status(), is(412));
            }
        }
    }

    /** The client reads its body once it has sent the headers, so the server acts at that moment. */
    private static InputStream bodyAfterRefusal(ServerSocket server) {
        return new ByteArrayInputStream(new byte[BODY_BYTES]) {
            @Override
            public synchronized int read(byte[] buffer, int offset, int length) {
                if (pos == 0) Unchecked.run(() -> refuse(server));
                return super.read(buffer, offset, length);
            }
        };
    }

    private static void refuse(ServerSocket server) throws IOException {
        try (Socket client = server.accept()) {
            var headers = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            assertThat("the headers end", headers.lines().anyMatch(String::isEmpty), is(true));
            client.getOutputStream().write(REFUSAL.getBytes(UTF_8));
        }
    }
}
