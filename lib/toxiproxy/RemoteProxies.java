package toxiproxy;

import com.fasterxml.jackson.databind.JsonNode;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicList;
import http.Http;
import http.Listener;
import http.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kit.Unchecked;
import kit.text.Json;

/** The proxies of a Toxiproxy, asked by toxiproxy-java, or by HTTP where that client would need a request for each. */
final class RemoteProxies implements ProxyCommands {
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);
    private final ToxiproxyClient client;
    private final Http http;
    private final Map<String, Proxy> known = new ConcurrentHashMap<>();

    RemoteProxies(String host, int port) {
        client = new ToxiproxyClient(host, port);
        http = new Http("toxiproxy", "http://" + host + ":" + port, REQUEST_LIMIT, Listener.NONE);
    }

    @Override
    public void populate(List<ProxySpec> wanted) {
        var array = Json.MAPPER.createArrayNode();
        for (ProxySpec p : wanted)
            array.addObject()
                    .put("name", p.name())
                    .put("listen", p.listen())
                    .put("upstream", p.upstream())
                    .put("enabled", p.enabled());
        good(http.request("POST", "/populate").json(array));
        Unchecked.get(client::getProxies).forEach(p -> known.put(p.getName(), p));
    }

    @Override
    public Map<String, ProxySpec> proxies() {
        Map<String, ProxySpec> found = new LinkedHashMap<>();
        for (JsonNode p : good(http.get("/proxies")).json()) {
            Map<String, ToxicSpec> toxics = new LinkedHashMap<>();
            for (JsonNode toxic : p.path("toxics"))
                toxics.put(toxic.path("name").asText(), Json.MAPPER.convertValue(toxic, ToxicSpec.class));
            String name = p.path("name").asText();
            String upstream = p.path("upstream").asText();
            boolean enabled = p.path("enabled").asBoolean();
            found.put(name, new ProxySpec(name, p.path("listen").asText(), upstream, enabled, toxics));
        }
        return found;
    }

    @Override
    public void enable(String proxy) {
        Unchecked.run(() -> named(proxy).enable());
    }

    @Override
    public void disable(String proxy) {
        Unchecked.run(() -> named(proxy).disable());
    }

    @Override
    public void delete(String proxy) {
        Unchecked.run(() -> named(proxy).delete());
    }

    @Override
    public void add(String proxy, ToxicSpec toxic) {
        Unchecked.run(() -> add(named(proxy).toxics(), toxic));
    }

    private static void add(ToxicList toxics, ToxicSpec toxic) throws IOException {
        var stream = toxic.direction();
        Map<String, Long> attributes = toxic.attributes();
        switch (toxic.type()) {
            case "timeout" -> toxics.timeout(toxic.name(), stream, attributes.get("timeout"));
            case "bandwidth" -> toxics.bandwidth(toxic.name(), stream, attributes.get("rate"));
            case "reset_peer" -> toxics.resetPeer(toxic.name(), stream, attributes.get("timeout"));
            case "limit_data" -> toxics.limitData(toxic.name(), stream, attributes.get("bytes"));
            case "latency" -> {
                var latency = toxics.latency(toxic.name(), stream, attributes.get("latency"));
                if (attributes.get("jitter") > 0) latency.setJitter(attributes.get("jitter"));
            }
            default -> throw new IOException("no link needs a toxic of type " + toxic.type());
        }
    }

    @Override
    public void remove(String proxy, String toxic) {
        Unchecked.run(() -> named(proxy).toxics().get(toxic).remove());
    }

    @Override
    public void reset() {
        Unchecked.run(client::reset);
    }

    private Proxy named(String name) {
        Proxy proxy = known.get(name);
        return proxy != null ? proxy : Unchecked.get(() -> client.getProxy(name));
    }

    private static Reply good(Http.Request request) {
        Reply reply = request.send();
        if (reply.status() / 100 == 2) return reply;
        throw new IllegalStateException(
                reply.asked() + " -> " + reply.status() + " " + reply.text().strip());
    }

    @Override
    public void disconnect() {
        http.close();
    }
}
