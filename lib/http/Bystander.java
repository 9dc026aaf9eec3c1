package http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server in this process that answers every request with one JSON, and remembers what it was asked. */
public final class Bystander implements AutoCloseable {
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final Relay server;

    public Bystander(String json) {
        server = new Relay(request -> {
            asked.add(request.method() + " " + request.target());
            return new Upstream.Answer(200, List.of("content-type: application/json"), json.getBytes(UTF_8));
        });
    }

    /** {@code host:port} where it listens. */
    public String address() {
        return server.url().replace("http://", "");
    }

    /** The requests so far, as "METHOD path". */
    public List<String> asked() {
        return List.copyOf(asked);
    }

    @Override
    public void close() {
        server.close();
    }
}
