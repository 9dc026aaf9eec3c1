package toxiproxy;

import http.Http;
import http.Listener;
import java.time.Duration;
import links.wire.Effects;
import links.wire.Wire;

/** Takes the effect from toxics and leaves them where they are: a fault that is only told, and does nothing. */
public final class Powerless {
    private static final byte[] NEVER = "{\"toxicity\": 0}".getBytes();

    private Powerless() {}

    public static void toxics(ToxiproxyServer server, String proxy) {
        server.embedded().ifPresentOrElse(here -> here.wire(proxy).ifPresent(Powerless::carryAll), () -> {
            String url = "http://" + server.host() + ":" + server.port();
            String toxics = "/proxies/" + proxy + "/toxics";
            try (var http = new Http("toxiproxy", url, Duration.ofSeconds(5), Listener.NONE)) {
                for (var t : http.get(toxics).send().json())
                    http.post(toxics + "/" + t.path("name").asText(), NEVER).send();
            }
        });
    }

    private static void carryAll(Wire wire) {
        wire.carry(Effects.NONE, Effects.NONE);
    }
}
