package systems.s3;

import http.Http;
import http.Percent;
import http.Reply;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import kit.Digests;
import kit.SetupError;

/** One request to an S3 server, signed as it is: also with headers and bodies that no SDK would send. */
public final class SignedRequest {
    private final Http http;
    private final S3Bucket server;
    private final String method;
    private final String path;
    private final Map<String, String> headers = new LinkedHashMap<>();
    private String query = "";
    private byte[] body = new byte[0];
    private Instant at = Instant.now();
    private Signature signature;
    /** Null for that of the client. */
    private Duration limit;

    /** @param path not escaped, such as {@code /bucket/key}; a {@code /} stays what it is */
    SignedRequest(Http http, S3Bucket server, String method, String path) {
        this.http = http;
        this.server = server;
        this.method = method;
        this.path = Percent.path(path).replace("%7E", "~");
        signature = new Signature(server);
    }

    /** As it is sent, escapes included, such as {@code uploads} or {@code prefix=a%20b&max-keys=2}. */
    public SignedRequest query(String escaped) {
        query = escaped;
        return this;
    }

    public SignedRequest header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    public SignedRequest body(byte[] bytes) {
        body = bytes;
        return this;
    }

    public SignedRequest body(String text) {
        return body(text.getBytes(StandardCharsets.UTF_8));
    }

    /** As if the clock of the client were wrong by this much. */
    public SignedRequest late(Duration by) {
        at = at.minus(by);
        return this;
    }

    /** Signed by somebody else. */
    public SignedRequest by(String accessKeyId, String secretAccessKey) {
        String token = accessKeyId.equals(server.accessKeyId()) ? server.sessionToken() : "";
        signature = new Signature(
                new S3Bucket(server.endpoint(), server.name(), server.region(), accessKeyId, secretAccessKey, token));
        return this;
    }

    /** Deadline of the whole answer. */
    public SignedRequest within(Duration time) {
        limit = time;
        return this;
    }

    private Map<String, String> signed() {
        headers.putIfAbsent("x-amz-content-sha256", Digests.sha256(body));
        headers.put("host", URI.create(server.endpoint()).getRawAuthority());
        return signature.sign(method, path, query, headers, at);
    }

    private String target() {
        return path + (query.isEmpty() ? "" : "?" + query);
    }

    /** Sends half of the body, and closes the connection. */
    public void breakOff() {
        URI to = URI.create(server.endpoint());
        boolean secure = to.getScheme().equals("https");
        int port = to.getPort() >= 0 ? to.getPort() : secure ? 443 : 80;
        try (Socket socket = secure ? server.tls().socket(to.getHost(), port) : new Socket(to.getHost(), port)) {
            var head =
                    new StringBuilder(method + " " + target() + " HTTP/1.1\r\ncontent-length: " + body.length + "\r\n");
            signed().forEach((name, value) ->
                    head.append(name).append(": ").append(value).append("\r\n"));
            socket.getOutputStream().write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
            socket.getOutputStream().write(body, 0, body.length / 2);
            socket.getOutputStream().flush();
        } catch (IOException e) {
            throw new SetupError("no connection to " + server.endpoint() + ": " + e.getMessage(), e);
        }
    }

    public Reply send() {
        return request().send();
    }

    /** Whether it is answered 200; false without an answer. */
    boolean succeeds() {
        return request().attempt().filter(reply -> reply.status() == 200).isPresent();
    }

    Http.Request request() {
        Map<String, String> signed = signed();
        Http.Request request = http.request(method, target());
        if (limit != null) request.within(limit);
        if (body.length > 0) request.body(body);
        signed.forEach((name, value) -> {
            if (!name.equals("host")) request.header(name, value);
        }); // the client adds it by itself
        return request;
    }
}
