package http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tls.ClientTls;

/** A case that calls OkHttp itself gets the responses that {@code --tamper} has changed. */
class OkHttpClientsTest {
    @ParameterizedTest
    @CsvSource({"STATUS_599, 599 tag meow", "BODY_CHANGED, 200 tag menw", "HEADERS_CHANGED, 200 xtag meow"})
    void theCaseSeesTheTamperedResponse(Tamper tamper, String expected) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("etag", "tag");
            exchange.sendResponseHeaders(200, 4);
            exchange.getResponseBody().write("meow".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        OkHttpClient client = OkHttpClients.of("n1", ClientTls.PLAIN, Duration.ofSeconds(30), tampering(tamper));
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        try (Response response =
                client.newCall(new Request.Builder().url(url).build()).execute()) {
            String body = response.body().string();
            assertThat(response.code() + " " + response.header("etag") + " " + body, is(expected));
        } finally {
            OkHttpClients.close(client);
            server.stop(0);
        }
    }

    private static Listener tampering(Tamper tamper) {
        return new Listener() {
            @Override
            public Reply answered(String client, Reply reply) {
                return tamper.apply(reply);
            }
        };
    }
}
