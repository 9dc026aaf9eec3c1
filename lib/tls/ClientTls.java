package tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import kit.Unchecked;

/**
 * How a client talks: in plain text, or by TLS, whom it believes and what it shows. It may learn to believe others and to show something
 * else, which counts for connections that are opened from then on.
 */
public final class ClientTls {
    private static final List<String> BOTH = List.of("TLSv1.3", "TLSv1.2");
    public static final ClientTls PLAIN = new ClientTls(false, BOTH);
    private final boolean on;
    private final List<String> protocols;
    private volatile CertifiedKey shown;
    private TlsManagers managers;

    private ClientTls(boolean on, List<String> protocols) {
        this.on = on;
        this.protocols = protocols;
        if (on) managers = new TlsManagers();
    }

    /** For servers of others: believes whom this JVM believes. */
    public static ClientTls ofThisJvm() { return trustingAnybody().believing(null); }

    /** For servers of others: believes whom the certificates of this PEM file vouch for. */
    public static ClientTls ofBundle(Path file) { return trustingAnybody().believing(Pem.read(file)); }

    /** @param authorities null for those of this JVM */
    private ClientTls believing(X509Certificate[] authorities) {
        managers().trustOnly(authorities);
        return this;
    }

    private synchronized TlsManagers managers() {
        if (managers == null) managers = new TlsManagers();
        return managers;
    }

    /** Believes whom these vouch for, if it is at the address where the client found it. */
    public static ClientTls trusting(Authority... authorities) {
        return trustingAnybody().believing(certificates(authorities));
    }

    private static X509Certificate[] certificates(Authority... authorities) {
        return Stream.of(authorities).map(Authority::certificate).toArray(X509Certificate[]::new);
    }

    /** Looks at nothing: for what a client must not be told, but the server must not tell either. */
    public static ClientTls trustingAnybody() { return new ClientTls(true, BOTH); }

    /** The same, but looks at nothing that a server shows. */
    public ClientTls believingAnybody() { return trustingAnybody().showing(shown); }

    /** The same by one version only, such as {@code TLSv1.2}. */
    public ClientTls only(String protocol) { return like(List.of(protocol), shown); }

    public ClientTls showing(CertifiedKey own) { return like(protocols, own); }

    private ClientTls like(List<String> versions, CertifiedKey own) {
        var tls = new ClientTls(on, versions);
        tls.show(own);
        return managers().verifies() ? tls.believing(trust().getAcceptedIssuers()) : tls;
    }

    /** From now on, these and no others. */
    public void believe(Authority... authorities) { believing(certificates(authorities)); }

    /** From now on. */
    public void show(CertifiedKey own) {
        shown = own;
        managers().present(own);
    }

    public boolean on() { return on; }

    public String scheme() { return on ? "https" : "http"; }

    public List<String> protocols() { return protocols; }

    public X509ExtendedTrustManager trust() { return managers().trust(); }

    public X509ExtendedKeyManager key() { return managers().key(); }

    /** A connection whose server has shown that it is this host. */
    public SSLSocket socket(String host, int port) throws IOException { return over(new Socket(host, port), host, port); }

    /** TLS on a connection to this host. Sessions are never taken up again: each connection shows what is so now. */
    public SSLSocket over(Socket connection, String host, int port) throws IOException {
        SSLSocket socket = (SSLSocket) context().getSocketFactory().createSocket(connection, host, port, true);
        socket.setSSLParameters(restricted(socket.getSSLParameters()));
        socket.startHandshake();
        return socket;
    }

    public SSLContext context() {
        return Unchecked.get("no TLS", () -> {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new X509ExtendedKeyManager[] {key()}, new X509ExtendedTrustManager[] {trust()}, null);
            return context;
        });
    }

    private SSLParameters restricted(SSLParameters parameters) {
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setProtocols(protocols.toArray(String[]::new));
        return parameters;
    }
}
