package tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import kit.os.Sockets;

/**
 * What one client and one server came to terms on, or why they did not.
 *
 * @param outcome {@code done}, or the reason why not
 * @param chain that the server showed, its own certificate first
 */
public record Handshake(String outcome, String protocol, String cipher, List<X509Certificate> chain) {
    public static final String DONE = "done";

    /** With {@code host:port}. */
    public static Handshake with(String address, ClientTls client, Duration limit) {
        int limitMs = Math.toIntExact(limit.toMillis());
        try (Socket connection = Sockets.connect(address, limitMs)) {
            var server = (InetSocketAddress) connection.getRemoteSocketAddress();
            connection.setSoTimeout(limitMs);
            SSLSession session = client.over(connection, server.getHostString(), server.getPort()).getSession();
            return new Handshake(DONE, session.getProtocol(), session.getCipherSuite(), Stream.of(session.getPeerCertificates()).map(X509Certificate.class::cast).toList());
        } catch (SocketTimeoutException e) {
            return failed("no end within " + limitMs + " ms");
        } catch (IOException e) {
            return failed(Refusal.reason(e));
        }
    }

    private static Handshake failed(String why) { return new Handshake(why, "", "", List.of()); }

    /** Such as {@code TLSv1.3, TLS_AES_256_GCM_SHA384, CN=n1 by CN=Casebook CA for [127.0.0.1, localhost, n1]}. */
    @Override public String toString() {
        if (chain.isEmpty()) return outcome;
        X509Certificate own = chain.getFirst();
        return protocol + ", " + cipher + ", " + own.getSubjectX500Principal() + " by " + own.getIssuerX500Principal() + " for " + CertFactory.hosts(own);
    }
}
