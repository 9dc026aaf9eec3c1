package rimio;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import com.sun.net.httpserver.HttpServer;
import http.Http;
import http.Listener;
import http.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import systems.s3.S3Document;

/** What the gateway of the reference server makes of checksums and of bodies in chunks. Whatever is wrong has the answer of S3, and nothing is stored. */
class S3GatewayTest {
    private static final String DATA = "123456789";
    private static final String CRC32 = "y/Q5Jg==";
    private static final String OTHER_CRC32 = "AAAAAA==";
    private static final Map<String, String> CHECKSUMS = Map.of(
            "crc32",
            CRC32,
            "crc32c",
            "4waSgw==",
            "crc64nvme",
            "rosUhgp5mIg=",
            "sha1",
            "98O8HYCOBHMq32eZZczDTKeuNEE=",
            "sha256",
            "FeKw08M4keuw8e9gnsQZQgwg4yDOlMZfvIwzEkSOsiU=",
            "md5",
            "JfnnlDI7RTiF9RgfG2JNCw==",
            "sha512",
            "2eZ2LdHI6vbWGzxhkvxAjU1tXxF20MKRabwk5xw/J0rSf81YEbMT1oH35V7ALXPUmclUVba1u1A6z1dPuo/+hQ==");
    private static final String SIGNED = ";chunk-signature=" + "a".repeat(64);

    private final Map<String, byte[]> stored = new HashMap<>();
    private HttpServer server;
    private Http http;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", new S3Gateway(new InMemory(), 1000, Defects.NONE));
        server.start();
        http = new Http(
                "gateway", "http://127.0.0.1:" + server.getAddress().getPort(), Duration.ofSeconds(10), Listener.NONE);
    }

    @AfterEach
    void end() {
        http.close();
        server.stop(0);
    }

    @Test
    void eachAlgorithmIsVerifiedAsAHeader() {
        CHECKSUMS.forEach((name, value) -> {
            assertThat(
                    name,
                    put(
                            DATA,
                            "x-amz-checksum-" + name,
                            value,
                            "x-amz-sdk-checksum-algorithm",
                            name.toUpperCase(Locale.ROOT)),
                    is("200"));
            assertThat(name, put("12345678x", "x-amz-checksum-" + name, value), is("400 BadDigest"));
        });
    }

    @Test
    void eachAlgorithmIsVerifiedAsATrailer() {
        CHECKSUMS.forEach((name, value) -> {
            assertThat(
                    name,
                    chunked(
                            "9\r\n" + DATA + "\r\n0\r\nx-amz-checksum-" + name + ":" + value + "\r\n\r\n",
                            "x-amz-trailer",
                            "x-amz-checksum-" + name),
                    is("200"));
            assertThat(
                    name,
                    chunked(
                            "9\r\n12345678x\r\n0\r\nx-amz-checksum-" + name + ":" + value + "\r\n\r\n",
                            "x-amz-trailer",
                            "x-amz-checksum-" + name),
                    is("400 BadDigest"));
        });
    }

    @Test
    void anAnswerTellsWhatWasVerified() {
        Reply reply = http.put("/b/k", DATA.getBytes(US_ASCII))
                .header("x-amz-checksum-crc32", CRC32)
                .send();
        assertThat(
                reply.header("x-amz-checksum-crc32") + " " + reply.header("x-amz-checksum-type"),
                is(CRC32 + " FULL_OBJECT"));
    }

    @Test
    void whatCannotBeVerifiedIsRefused() {
        assertThat("no base64", put(DATA, "x-amz-checksum-crc32", "!"), is("400 InvalidRequest"));
        assertThat("without padding", put(DATA, "x-amz-checksum-crc32", "y/Q5Jg"), is("400 InvalidRequest"));
        assertThat("of another length", put(DATA, "x-amz-checksum-sha256", CRC32), is("400 InvalidRequest"));
        assertThat("empty", put(DATA, "x-amz-checksum-crc32", ""), is("400 InvalidRequest"));
        assertThat(
                "two",
                put(DATA, "x-amz-checksum-crc32", CRC32, "x-amz-checksum-md5", CHECKSUMS.get("md5")),
                is("400 InvalidRequest"));
        assertThat(
                "the same one twice",
                put(DATA, "x-amz-checksum-crc32", CRC32, "x-amz-checksum-crc32", CRC32),
                is("400 InvalidRequest"));
        assertThat("unknown to S3", put(DATA, "x-amz-checksum-adler32", CRC32), is("400 InvalidRequest"));
        assertThat("unknown here", put(DATA, "x-amz-checksum-xxhash64", "AAAAAAAAAAA="), is("501 NotImplemented"));
        assertThat(
                "only the name of one", put(DATA, "x-amz-sdk-checksum-algorithm", "CRC32"), is("400 InvalidRequest"));
        assertThat(
                "the name of another",
                put(DATA, "x-amz-sdk-checksum-algorithm", "SHA1", "x-amz-checksum-crc32", CRC32),
                is("400 InvalidRequest"));
        assertThat(
                "a trailer, but no chunks",
                put(DATA, "x-amz-trailer", "x-amz-checksum-crc32"),
                is("400 MalformedTrailerError"));
        assertThat("a trailer of another kind", put(DATA, "x-amz-trailer", "expires"), is("400 InvalidRequest"));
        assertThat(
                "header and trailer",
                chunked("0\r\n\r\n", "x-amz-trailer", "x-amz-checksum-crc32", "x-amz-checksum-crc32", CRC32),
                is("400 InvalidRequest"));
    }

    /** Made by an SDK before there was a body: the checksum of nothing. S3 does not look at it either. */
    @Test
    void aChecksumInThePresignedUrlIsNotLookedAt() {
        assertThat(
                told(http.put(
                                "/b/k?X-Amz-Signature=0&x-amz-checksum-crc32=AAAAAA%3D%3D&x-amz-sdk-checksum-algorithm=CRC32",
                                DATA.getBytes(US_ASCII))
                        .send()),
                is("200"));
    }

    @Test
    void trailersAreThoseAnnounced() {
        String[] crc32 = {"x-amz-trailer", "x-amz-checksum-crc32"};
        assertThat("none comes", chunked("9\r\n" + DATA + "\r\n0\r\n\r\n", crc32), is("400 MalformedTrailerError"));
        assertThat(
                "another comes",
                chunked("9\r\n" + DATA + "\r\n0\r\nx-amz-checksum-md5:" + CHECKSUMS.get("md5") + "\r\n\r\n", crc32),
                is("400 MalformedTrailerError"));
        assertThat(
                "not announced",
                chunked("9\r\n" + DATA + "\r\n0\r\nx-amz-checksum-crc32:" + CRC32 + "\r\n\r\n"),
                is("400 MalformedTrailerError"));
        assertThat(
                "without a name",
                chunked("9\r\n" + DATA + "\r\n0\r\n" + CRC32 + "\r\n\r\n", crc32),
                is("400 MalformedTrailerError"));
        assertThat(
                "twice",
                chunked(
                        "9\r\n" + DATA + "\r\n0\r\nx-amz-checksum-crc32:" + OTHER_CRC32 + "\r\nx-amz-checksum-crc32:"
                                + CRC32 + "\r\n\r\n",
                        crc32),
                is("400 MalformedTrailerError"));
        assertThat(
                "no base64",
                chunked("9\r\n" + DATA + "\r\n0\r\nx-amz-checksum-crc32:!\r\n\r\n", crc32),
                is("400 InvalidRequest"));
        assertThat(
                "signed",
                chunked(
                        "9" + SIGNED + "\r\n" + DATA + "\r\n0" + SIGNED + "\r\nx-amz-checksum-crc32:" + CRC32
                                + "\r\nx-amz-trailer-signature:" + "b".repeat(64) + "\r\n\r\n",
                        crc32),
                is("200"));
    }

    @Test
    void chunksAreTakenApart() {
        assertThat("several", chunked("4\r\n1234\r\n5\r\n56789\r\n0\r\n\r\n"), is("200"));
        assertThat("signed", chunked("9" + SIGNED + "\r\n" + DATA + "\r\n0" + SIGNED + "\r\n\r\n"), is("200"));
        assertThat("no size", chunked("x\r\n" + DATA + "\r\n0\r\n\r\n"), is("400 IncompleteBody"));
        assertThat("cut within a chunk", chunked("9\r\n1234"), is("400 IncompleteBody"));
        assertThat("without the last chunk", chunked("9\r\n" + DATA + "\r\n"), is("400 IncompleteBody"));
        assertThat("more than the size says", chunked("8\r\n" + DATA + "\r\n0\r\n\r\n"), is("400 IncompleteBody"));
        assertThat("fewer bytes than announced", chunked("8\r\n12345678\r\n0\r\n\r\n"), is("400 IncompleteBody"));
        assertThat(
                "above the limit", chunked("3e9\r\n" + "x".repeat(1001) + "\r\n0\r\n\r\n"), is("413 EntityTooLarge"));
    }

    @Test
    void aReadTellsTheChecksumWhenAsked() {
        put(DATA);
        assertThat(
                http.get("/b/k").header("x-amz-checksum-mode", "ENABLED").send().header("x-amz-checksum-sha256"),
                is(CHECKSUMS.get("sha256")));
        assertThat(
                http.head("/b/k")
                        .header("x-amz-checksum-mode", "ENABLED")
                        .send()
                        .header("x-amz-checksum-sha256"),
                is(CHECKSUMS.get("sha256")));
        assertThat(http.get("/b/k").send().header("x-amz-checksum-sha256"), is(""));
        assertThat(
                "part of it",
                http.get("/b/k")
                        .header("x-amz-checksum-mode", "ENABLED")
                        .header("range", "bytes=1-2")
                        .send()
                        .header("x-amz-checksum-sha256"),
                is(""));
    }

    @Test
    void ifMatchOfWhatIsNotThereIs404() {
        assertThat(told(http.put("/b/k", new byte[1]).header("if-match", "*").send()), is("404 NoSuchKey"));
        put(DATA);
        assertThat(
                told(http.put("/b/k", new byte[1]).header("if-match", "\"0\"").send()), is("412 PreconditionFailed"));
    }

    /** Sends it to a key that is not there, and returns the status, with the code of an error. Also looks whether all of the data or nothing is stored. */
    private String put(String body, String... headers) {
        stored.clear();
        var request = http.put("/b/k", body.getBytes(US_ASCII));
        for (int i = 0; i < headers.length; i += 2) request.header(headers[i], headers[i + 1]);
        Reply reply = request.send();
        assertThat(
                told(reply),
                stored.containsKey("b/k") ? new String(stored.get("b/k"), US_ASCII) : "nothing",
                is(reply.status() == 200 ? DATA : "nothing"));
        return told(reply);
    }

    private String chunked(String body, String... headers) {
        String[] all = Arrays.copyOf(headers, headers.length + 4);
        System.arraycopy(
                new String[] {"content-encoding", "aws-chunked", "x-amz-decoded-content-length", "" + DATA.length()},
                0,
                all,
                headers.length,
                4);
        return put(body, all);
    }

    private static String told(Reply reply) {
        return (reply.status() + " " + S3Document.errorCode(reply)).strip();
    }

    /** Values and nothing else. */
    private final class InMemory implements Blobs {
        @Override
        public Written put(String path, byte[] body, String writeId, Precondition precondition) {
            Preconditions.check(precondition, head(path), Defects.NONE);
            stored.put(path, body);
            return new Written(path, 0, 1, Sha256.hex(body), body.length, 1, false);
        }

        private Head head(String path) {
            return stored.containsKey(path)
                    ? Head.ofMeta(
                            path, 0, 1, stored.get(path).length, Sha256.hex(stored.get(path)), Instant.EPOCH, null)
                    : null;
        }

        @Override
        public Optional<Found> find(String path) {
            return Optional.ofNullable(stored.get(path))
                    .map(body ->
                            new Found(path, 1, Sha256.hex(body), body.length, Instant.EPOCH, false, 1 << 20, 1, null));
        }

        @Override
        public byte[] read(Found found, long from, long toInclusive) {
            return Arrays.copyOfRange(stored.get(found.path()), (int) from, (int) toInclusive + 1);
        }

        @Override
        public Written delete(String path, String writeId) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Page list(String prefix, int limit, String after, boolean includeDeleted) {
            throw new UnsupportedOperationException();
        }
    }
}
