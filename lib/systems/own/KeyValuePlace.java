package systems.own;

import driver.Certificate;
import driver.Place;
import driver.Tls;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import links.wire.Wire;
import systems.kv.Certificates;
import systems.kv.KvConfig;
import systems.kv.TlsMode;
import tls.ClientTls;

/** The place of a key-value node, with what the case asks of its cluster, and for a client with these TLS settings. */
final class KeyValuePlace implements ForwardingPlace, Tls, AutoCloseable {
    private final Place node;
    private final String clientPort;
    private final KvConfig config;
    private final ClientTls client;
    private Wire tunnel;

    KeyValuePlace(Place node, String clientPort, KvConfig config, ClientTls client) {
        this.node = node;
        this.clientPort = clientPort;
        this.config = config;
        this.client = client;
    }

    @Override
    public Place node() {
        return node;
    }

    @Override
    public boolean changesMembers() {
        return isHunted() || !config.later().isEmpty();
    }

    @Override
    public Optional<Tls> tls() {
        return client.on() ? Optional.of(this) : Optional.empty();
    }

    @Override
    public Certificate forClients() {
        return of(config.certificates().orElseThrow().files(id()));
    }

    @Override
    public Certificate forPeers() {
        return of(config.certificates().orElseThrow().peerFiles(id()));
    }

    private static Certificate of(Certificates.Files files) {
        return new Certificate(files.authorities(), files.certificate(), files.key());
    }

    @Override
    public boolean isMutual() {
        return config.tls() == TlsMode.MTLS;
    }

    @Override
    public SSLContext clientContext() {
        return client.context();
    }

    @Override
    public synchronized String tunnel() {
        if (tunnel == null)
            tunnel = new Wire("tls-" + id(), "127.0.0.1:0", _ -> client.socket(hostOf(clientPort), portOf(clientPort)));
        return tunnel.address();
    }

    @Override
    public synchronized void close() {
        if (tunnel != null) tunnel.close();
    }
}
