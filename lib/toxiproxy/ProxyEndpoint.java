package toxiproxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import kit.Unchecked;
import kit.text.Json;

/** Toxiproxy's HTTP API for the proxies of this JVM, as far as toxiproxy-java uses it. */
final class ProxyEndpoint implements AutoCloseable {
    static final String NEEDS_TOXIPROXY = "needs a real Toxiproxy: name it with --toxiproxy-bin";

    private final EmbeddedToxiproxy proxies;
    private final HttpServer server;

    /** The body is null for none. */
    private record Answer(int status, Object body) {
        static final Answer DONE = new Answer(HttpURLConnection.HTTP_NO_CONTENT, null);

        static Answer of(Object body) {
            return new Answer(HttpURLConnection.HTTP_OK, body);
        }

        static Answer error(int status, String message) {
            return new Answer(status, Map.of("error", message, "status", status));
        }
    }

    ProxyEndpoint(EmbeddedToxiproxy proxies) {
        this.proxies = proxies;
        server = Unchecked.get(() -> HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
        server.createContext("/", this::serve);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer = answer(exchange);
            byte[] body = answer.body == null ? new byte[0] : Json.MAPPER.writeValueAsBytes(answer.body);
            exchange.sendResponseHeaders(answer.status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Answer answer(HttpExchange exchange) throws IOException {
        List<String> path =
                List.of(exchange.getRequestURI().getPath().substring(1).split("/"));
        JsonNode body = Json.MAPPER.readTree(exchange.getRequestBody());
        try {
            return route(exchange.getRequestMethod(), path, body);
        } catch (NoSuchElementException e) {
            return Answer.error(HttpURLConnection.HTTP_NOT_FOUND, e.getMessage());
        } catch (RuntimeException e) {
            return Answer.error(HttpURLConnection.HTTP_BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    /** The path is like {@code proxies/NAME/toxics/NAME}. */
    private Answer route(String method, List<String> path, JsonNode body) {
        return switch (method + " " + path.getFirst() + " " + path.size()) {
            case "GET version 1" -> Answer.of("embedded");
            case "GET proxies 1" -> Answer.of(proxies.proxies());
            case "POST proxies 1" -> create(body);
            case "GET proxies 2" -> Answer.of(proxy(path.get(1)));
            case "POST proxies 2" -> update(proxy(path.get(1)), body);
            case "GET proxies 3" ->
                Answer.of(proxy(path.get(1)).toxics().values().stream()
                        .map(ProxyEndpoint::described)
                        .toList());
            case "POST proxies 3" -> add(proxy(path.get(1)).name(), toxicOf(body));
            case "GET proxies 4" -> Answer.of(described(toxic(path)));
            case "POST proxies 4" -> replace(path.get(1), toxic(path), body);
            case "DELETE proxies 2" ->
                done(() -> proxies.delete(proxy(path.get(1)).name()));
            case "DELETE proxies 4" ->
                done(() -> proxies.remove(path.get(1), toxic(path).name()));
            case "POST reset 1" -> done(proxies::reset);
            default -> throw new NoSuchElementException(method + " /" + String.join("/", path) + " " + NEEDS_TOXIPROXY);
        };
    }

    private static Answer done(Runnable command) {
        command.run();
        return Answer.DONE;
    }

    private ProxySpec proxy(String name) {
        return Optional.ofNullable(proxies.proxies().get(name))
                .orElseThrow(() -> new NoSuchElementException("proxy not found"));
    }

    private ToxicSpec toxic(List<String> path) {
        return Optional.ofNullable(proxy(path.get(1)).toxics().get(path.get(3)))
                .orElseThrow(() -> new NoSuchElementException("toxic not found"));
    }

    private Answer create(JsonNode body) {
        String name = body.path("name").asText();
        if (proxies.proxies().containsKey(name))
            return Answer.error(HttpURLConnection.HTTP_CONFLICT, "proxy already exists");
        proxies.populate(List.of(ProxySpec.of(
                name, body.path("listen").asText(), body.path("upstream").asText())));
        return new Answer(HttpURLConnection.HTTP_CREATED, proxy(name));
    }

    private Answer update(ProxySpec proxy, JsonNode body) {
        String listen = body.path("listen").asText(proxy.listen());
        proxies.populate(
                List.of(ProxySpec.of(proxy.name(), listen, body.path("upstream").asText(proxy.upstream()))));
        if (body.path("enabled").asBoolean(proxy.enabled())) proxies.enable(proxy.name());
        else proxies.disable(proxy.name());
        return Answer.of(proxy(proxy.name()));
    }

    private Answer add(String proxy, ToxicSpec toxic) {
        proxies.add(proxy, toxic);
        return Answer.of(described(toxic));
    }

    private Answer replace(String proxy, ToxicSpec toxic, JsonNode changes) {
        ObjectNode merged = described(toxic);
        merged.withObjectProperty("attributes").setAll(((ObjectNode) changes).withObjectProperty("attributes"));
        ToxicSpec changed =
                toxicOf(merged.put("toxicity", changes.path("toxicity").asDouble(1)));
        proxies.update(proxy, changed);
        return Answer.of(described(changed));
    }

    private static ToxicSpec toxicOf(JsonNode body) {
        if (body.path("toxicity").asDouble(1) != 1)
            throw new IllegalArgumentException("a toxicity below 1 " + NEEDS_TOXIPROXY);
        return Json.MAPPER.convertValue(body, ToxicSpec.class);
    }

    private static ObjectNode described(ToxicSpec toxic) {
        ObjectNode tree = Json.MAPPER.valueToTree(toxic);
        if (toxic.type().equals("latency") && !toxic.attributes().containsKey("jitter"))
            tree.withObjectProperty("attributes").put("jitter", 0);
        return tree.put("toxicity", 1);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
