package toxiproxy;

import org.junit.jupiter.api.AfterAll;

/** The proxies of this JVM. */
class EmbeddedProxyApiTest extends ProxyApiContract {
    private static final EmbeddedToxiproxy SERVER = new EmbeddedToxiproxy();

    @Override
    int port() {
        return SERVER.port();
    }

    @AfterAll
    static void stop() {
        SERVER.close();
    }
}
