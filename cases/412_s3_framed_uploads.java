///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The frames and the checksum in which SDKs wrap an upload are taken off before it is stored.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3FramedUploads
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 1 *.without-frames 14 *.no-aws-chunked 43 sdk-*.answers-200 sdk-often.* 49 trailer.answers-200 trailer.without-frames 50 wrong-trailer.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Reply;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32;
import kit.Case;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import systems.s3.JudgedBucket;

class S3FramedUploads {
    static void main(String[] args) {
        Case.run(args, S3FramedUploads::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3FramedUploads(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3FramedUploads(c);
        c.step("whatever checksum an SDK chooses, the body is stored alone", run::bySdk);
        c.step("every upload is taken", run::often);
        c.step("a checksum that follows an unsigned body is taken", run::unsigned);
        c.step("a wrong one changes nothing", run::wrong);
    }

    /** Some servers refuse one in ten, at random. */
    void often() {
        int refused = 0;
        for (int i = 0; i < 50; i++)
            if (s3.uploadOnce("often", c.bytes(i), r -> {}).status() != 200) refused++;
        c.check("sdk-often.none-of-50-is-refused", refused, is(0));
    }

    void bySdk() {
        for (var algorithm : List.of(
                ChecksumAlgorithm.CRC32, ChecksumAlgorithm.CRC32_C, ChecksumAlgorithm.SHA1, ChecksumAlgorithm.SHA256)) {
            String kind = "sdk-" + algorithm.toString().toLowerCase(Locale.ROOT);
            byte[] body = c.bytes(200_000);
            c.check(
                    kind + ".answers-200",
                    s3.upload(kind, body, r -> r.checksumAlgorithm(algorithm)).status(),
                    is(200));
            stored(kind, kind, body);
        }
    }

    private void stored(String kind, String key, byte[] body) {
        var get = s3.get(key);
        c.check(kind + ".without-frames", get.value(ResponseBytes::asByteArray), sameBytes(body));
        c.check(kind + ".no-aws-chunked", get.header("content-encoding"), not(containsString("aws-chunked")));
    }

    /**
     * As SDKs send it over TLS, in two frames. Each but the last needs 8 KiB, else it is refused for that alone
     * (docs.aws.amazon.com/AmazonS3/latest/developerguide/sigv4-streaming.html).
     */
    private Reply framed(String key, byte[] body, String checksum) {
        var frames = new ByteArrayOutputStream();
        int half = body.length / 2;
        frame(frames, body, 0, half);
        frame(frames, body, half, body.length - half);
        frames.writeBytes(("0\r\nx-amz-checksum-crc32:" + checksum + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return s3.signed("PUT", key)
                .header("x-amz-content-sha256", "STREAMING-UNSIGNED-PAYLOAD-TRAILER")
                .header("x-amz-trailer", "x-amz-checksum-crc32")
                .header("content-encoding", "aws-chunked")
                .header("x-amz-decoded-content-length", String.valueOf(body.length))
                .body(frames.toByteArray())
                .send();
    }

    private static void frame(ByteArrayOutputStream frames, byte[] body, int from, int length) {
        frames.writeBytes((Integer.toHexString(length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
        frames.write(body, from, length);
        frames.writeBytes("\r\n".getBytes(StandardCharsets.US_ASCII));
    }

    private static String crc32(byte[] body) {
        var crc = new CRC32();
        crc.update(body);
        long sum = crc.getValue();
        return Base64.getEncoder()
                .encodeToString(new byte[] {(byte) (sum >> 24), (byte) (sum >> 16), (byte) (sum >> 8), (byte) sum});
    }

    void unsigned() {
        byte[] body = c.bytes(70_000);
        c.check("trailer.answers-200", framed("trailer", body, crc32(body)).status(), is(200));
        stored("trailer", "trailer", body);
    }

    void wrong() {
        byte[] before = c.bytes(50);
        s3.store("wrong-trailer", before);
        byte[] body = c.bytes(70_000); // as many as were taken with the right one
        c.check(
                "wrong-trailer.is-refused",
                framed("wrong-trailer", body, "AAAAAA==").status(),
                is(400));
        c.check("wrong-trailer.changes-nothing", s3.bytes("wrong-trailer"), sameBytes(before));
    }
}
