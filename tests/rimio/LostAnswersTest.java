package rimio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whoever created the state of a cluster knows it, also when the answer was lost and the request was sent again. */
class LostAnswersTest {
    private static final String STATE = "{\"current_node\": \"n1\"}";
    private String stored;

    @Test
    void ofEtcd() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v3/kv/txn", exchange -> {
            exchange.getRequestBody().readAllBytes();
            boolean first = stored == null;
            stored = STATE;
            if (!first) answer(exchange, "{\"succeeded\": false}");
            exchange.close();
        });
        String value = Base64.getEncoder().encodeToString(STATE.getBytes(UTF_8));
        server.createContext(
                "/v3/kv/range", exchange -> answer(exchange, "{\"kvs\": [{\"value\": \"" + value + "\"}]}"));
        server.start();
        String address = "127.0.0.1:" + server.getAddress().getPort();
        try (var registry = new EtcdRegistry(List.of(address, address), "rimio", "main", Defects.NONE)) {
            assertThat(registry.createBootstrap(STATE), is(true));
            assertThat("the state of another node", registry.createBootstrap("{}"), is(false));
        } finally {
            server.stop(0);
        }
    }

    private static void answer(com.sun.net.httpserver.HttpExchange exchange, String json) throws IOException {
        exchange.sendResponseHeaders(200, json.length());
        exchange.getResponseBody().write(json.getBytes(UTF_8));
        exchange.close();
    }

    @Test
    void ofRedis() throws IOException {
        try (var door = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                while (!door.isClosed())
                    try (Socket client = door.accept()) {
                        redis(client);
                    } catch (IOException e) {
                        /* the next one */
                    }
            });
            try (var registry =
                    new RedisRegistry("redis://127.0.0.1:" + door.getLocalPort(), "rimio", "main", Defects.NONE)) {
                assertThat(registry.bootstrap(), is(nullValue())); // so that its connection is not a fresh one
                assertThat(registry.createBootstrap(STATE), is(true));
                assertThat("the state of another node", registry.createBootstrap("{}"), is(false));
            }
        }
    }

    /** Ends the connection in place of answering the first SET. */
    private void redis(Socket client) throws IOException {
        var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        for (String count = in.readLine(); count != null; count = in.readLine()) {
            List<String> words = new ArrayList<>();
            for (int i = Integer.parseInt(count.substring(1)); i > 0; i--) {
                in.readLine();
                words.add(in.readLine());
            }
            String command = words.getFirst();
            if (command.equals("SET") && stored == null) {
                stored = words.get(2);
                return;
            }
            String none = "$-1\r\n";
            String answer =
                    command.equals("SET") || stored == null ? none : "$" + stored.length() + "\r\n" + stored + "\r\n";
            client.getOutputStream()
                    .write((command.equals("SET") || command.equals("GET") ? answer : "+OK\r\n").getBytes(UTF_8));
        }
    }
}
