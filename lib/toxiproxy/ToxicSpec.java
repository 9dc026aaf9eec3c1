package toxiproxy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.util.Locale;
import java.util.Map;
import links.wire.Effects;

/**
 * A toxic as Toxiproxy's API tells it.
 *
 * @param name unique within its proxy
 * @param type such as {@code latency}
 * @param stream {@code upstream}: what the client sends; {@code downstream}: what it receives
 * @param attributes of the type, such as {@code latency} and {@code jitter} in milliseconds
 */
@JsonIgnoreProperties(ignoreUnknown = true) // such as its toxicity
public record ToxicSpec(String name, String type, String stream, Map<String, Long> attributes) {
    ToxicDirection direction() {
        return ToxicDirection.valueOf(stream.toUpperCase(Locale.ROOT));
    }

    /**
     * The toxic's effects on its stream.
     *
     * @param identity stays the same from the toxic's addition to its removal
     * @throws IllegalArgumentException for a type that is not built in
     */
    Effects effects(Object identity) {
        return switch (type) {
            case "latency" -> Effects.delay(attributes.get("latency"), attributes.getOrDefault("jitter", 0L));
            case "bandwidth" -> Effects.rate(attributes.get("rate"));
            case "timeout" -> Effects.silence(attributes.get("timeout").intValue());
            case "reset_peer" -> Effects.delay(attributes.get("timeout"), 0).and(Effects.reset());
            case "limit_data" -> Effects.dataLimit(identity, attributes.get("bytes"));
            default ->
                throw new IllegalArgumentException("a toxic of type " + type + " " + ProxyEndpoint.NEEDS_TOXIPROXY);
        };
    }

    @Override
    public String toString() {
        return type + " " + stream + " " + attributes;
    }
}
