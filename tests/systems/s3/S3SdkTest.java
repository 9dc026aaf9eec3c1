package systems.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import http.Listener;
import http.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/** The ordinary client: it sends what an SDK sends by default, asks nobody else for keys or settings, and hides nothing of what was answered. */
class S3SdkTest {
    /** Where an SDK that is told nothing looks. All of it leads to servers of this test, or to files that cannot be read. */
    private final Map<String, String> traps = new java.util.HashMap<>();

    private final List<String> metadataAsked = new CopyOnWriteArrayList<>();
    private final List<Headers> requests = new CopyOnWriteArrayList<>();
    private final List<Integer> answers = new ArrayList<>();
    private String code = "Told";
    private HttpServer server;
    private HttpServer metadata;

    @BeforeEach
    void serve(@TempDir Path folder) throws IOException {
        server = started(this::answer);
        metadata = started(exchange -> {
            metadataAsked.add(exchange.getRequestURI().toString());
            exchange.sendResponseHeaders(404, -1);
        });
        Path broken = Files.writeString(folder.resolve("config"), "[default\nregion");
        traps.putAll(Map.of(
                "aws.ec2MetadataServiceEndpoint",
                url(metadata),
                "aws.configFile",
                broken.toString(),
                "aws.sharedCredentialsFile",
                broken.toString(),
                "aws.defaultsMode",
                "auto",
                "aws.requestChecksumCalculation",
                "when_required",
                "aws.region",
                "elsewhere",
                "aws.accessKeyId",
                "another",
                "aws.secretAccessKey",
                "another"));
        traps.replaceAll((name, value) -> {
            System.setProperty(name, value);
            return value;
        });
    }

    @AfterEach
    void end() {
        traps.keySet().forEach(System::clearProperty);
        server.stop(0);
        metadata.stop(0);
    }

    private interface Answering {
        void to(HttpExchange exchange) throws IOException;
    }

    private static HttpServer started(Answering answering) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                answering.to(exchange);
            }
        });
        server.start();
        return server;
    }

    private static String url(HttpServer server) {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestHeaders());
        exchange.getRequestBody().readAllBytes();
        int status = answers.isEmpty() ? 200 : answers.removeFirst();
        byte[] body = (status < 300 ? "hello" : "<Error><Code>" + code + "</Code></Error>").getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    private S3Sdk sdk(Listener listener) {
        return new S3Sdk("s3", new S3Bucket(url(server), "", "eu-1", "id", "secret"), listener);
    }

    @Test
    void nobodyElseIsAskedForKeysOrSettings() {
        try (var sdk = sdk(Listener.NONE)) {
            assertThat(sdk.put("b", "k", new byte[5]).status(), is(200));
        }
        assertThat(
                requests.getFirst().getFirst("authorization"),
                allOf(containsString("Credential=id/"), containsString("/eu-1/s3/")));
        assertThat(metadataAsked, is(empty()));
    }

    @Test
    void anUploadIsSentAsByDefault() {
        try (var sdk = sdk(Listener.NONE)) {
            sdk.put("b", "k", new byte[5]);
        }
        assertThat(requests.getFirst().getFirst("content-encoding"), is("aws-chunked"));
        assertThat(requests.getFirst().getFirst("x-amz-trailer"), is("x-amz-checksum-crc32"));
        assertThat(requests.getFirst().getFirst("x-amz-decoded-content-length"), is("5"));
    }

    @Test
    void anErrorIsToldAsTheCallerGetsIt() {
        answers.add(404);
        try (var sdk = sdk(Listener.NONE)) {
            SdkAnswer<?> get = sdk.get("b", "k");
            assertThat(get.status() + " " + get.errorCode() + " " + get.thrown(), is("404 Told S3Exception"));
            assertThat(get.result(), is(nullValue()));
        }
    }

    @Test
    void aRepetitionHidesNoFailure() {
        answers.add(503);
        try (var sdk = sdk(Listener.NONE)) {
            SdkAnswer<PutObjectResponse> put = sdk.put("b", "k", new byte[5]);
            assertThat(put.thrown(), is(""));
            assertThat(put.replies().stream().map(Reply::status).toList(), is(List.of(503, 200)));
            assertThat(put.status(), is(503));
        }
    }

    /** As Amazon asks whoever asks it too often. */
    @Test
    void whatTheServerPutsOffIsNoAnswer() {
        code = "SlowDown";
        answers.add(503);
        try (var sdk = sdk(Listener.NONE)) {
            assertThat(
                    sdk.put("b", "k", new byte[5]).replies().stream()
                            .map(Reply::status)
                            .toList(),
                    is(List.of(200)));
        }
        answers.addAll(List.of(503, 503));
        try (var objects = new S3Objects(new S3Bucket(url(server), "b", "eu-1", "id", "secret"), Listener.NONE)) {
            assertThat(objects.get("k").status(), is(200));
        }
        assertThat(requests, hasSize(5));
    }

    @Test
    void keysOfALoginHaveAThirdPart() {
        var bucket = new S3Bucket(url(server), "b", "eu-1", "id", "secret", "third");
        try (var sdk = new S3Sdk("s3", bucket, Listener.NONE);
                var objects = new S3Objects(bucket, Listener.NONE)) {
            sdk.put("b", "k", new byte[5]);
            objects.get("k");
            assertThat(sdk.presignedGet("b", "k"), containsString("X-Amz-Security-Token=third"));
        }
        assertThat(
                requests.stream()
                        .limit(2)
                        .map(r -> r.getFirst("x-amz-security-token"))
                        .toList(),
                contains("third", "third"));
    }

    @Test
    void aUrlIsSignedByTheServersClock() {
        var ahead = new Listener() {
            @Override
            public Reply answered(String client, Reply reply) {
                var headers =
                        HttpHeaders.of(Map.of("date", List.of("Tue, 1 Jan 2030 00:30:00 GMT")), (name, value) -> true);
                return new Reply(reply.asked(), 200, headers, new byte[0], 0);
            }
        };
        try (var sdk = sdk(ahead)) {
            assertThat(
                    sdk.presignedGet("b", "a b", Duration.ofSeconds(7), r -> r.responseContentType("text/plain")),
                    matchesPattern("/b/a%20b\\?(?=.*X-Amz-Date=20300101T00)"
                            + "(?=.*X-Amz-Expires=7\\b)(?=.*response-content-type=text%2Fplain).*"));
        }
    }

    @Test
    void aListenerMayPutAnotherAnswerInItsPlace() {
        List<String> heard = new ArrayList<>();
        var listener = new Listener() {
            @Override
            public Reply answered(String client, Reply reply) {
                heard.add(client + ": " + reply);
                return new Reply(reply.asked(), 200, reply.headers(), "HELLO".getBytes(UTF_8), 0);
            }
        };
        try (var sdk = sdk(listener)) {
            assertThat(sdk.get("b", "k").value(ResponseBytes::asUtf8String), is("HELLO"));
        }
        assertThat(heard, contains(allOf(startsWith("s3: GET " + url(server) + "/b/k"), containsString("-> 200"))));
    }

    @Test
    void noAnswerIsNoStatus() {
        server.stop(0);
        try (var sdk = sdk(Listener.NONE)) {
            SdkAnswer<?> get = sdk.get("b", "k");
            assertThat(get.status() + " " + get.thrown(), is("0 SdkClientException"));
        }
    }
}
