///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION What an SDK uploads by its default settings is stored without its framing, whatever the size, checksum or name, and refused when it was damaged on the way.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3SdkUploads
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS quick s3
//CLAUSES 33 names.are-found 38 *.stores-the-body-as-it-is *.is-refused 39 *.changes-nothing 55 above-the-limit.* size-limit.answers-200 58 *.stores-the-body-as-it-is

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import kit.Case;
import kit.Digests;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.s3.S3Document;
import systems.s3.S3Sdk;
import systems.s3.SdkAnswer;

class S3SdkUploads {
    static void main(String[] args) {
        Case.run(args, S3SdkUploads::check);
    }

    private static final int LIMIT_BYTES = 2 << 20;
    private final Case c;
    private final RimioCluster cluster;
    private final String bucket;
    private final S3Sdk sdk;

    S3SdkUploads(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        bucket = cluster.bucket("uploads");
        sdk = cluster.node(1).sdk();
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(2).minWriteReplicas(2).start()) {
            var run = new S3SdkUploads(c, cluster);
            c.step("bodies of any size are stored whole", run::sizes);
            c.step("so they are with each checksum of the SDK", run::checksums);
            c.step("a body that was damaged on the way changes nothing", run::damaged);
            c.step("names arrive as they are", run::names);
            c.step("a presigned URL needs no SDK", run::presigned);
        }
    }

    void sizes() {
        for (int sizeBytes : new int[] {0, 5, 300_000}) stored("size", "size-" + sizeBytes, sizeBytes, null);
        c.recommend(
                "head.has-last-modified",
                sdk.head(bucket, cluster.path("size-5")).value(head -> head.lastModified()),
                notNullValue()); // aws s3 cp and mv end without it
        stored("size-limit", "largest", LIMIT_BYTES, null);
        String tooLarge = cluster.path("too-large");
        SdkAnswer<PutObjectResponse> put = sdk.put(bucket, tooLarge, c.bytes(LIMIT_BYTES + 1));
        c.check(
                "above-the-limit.is-refused",
                put.thrown(),
                is(not(emptyString()))); // by 413, which a client may not get to see while it still sends
        c.check(
                "above-the-limit.stores-nothing",
                cluster.node(2).blobs().get(bucket + "/" + tooLarge).status(),
                is(404));
    }

    void checksums() {
        for (var algorithm : List.of(
                ChecksumAlgorithm.CRC32, ChecksumAlgorithm.CRC32_C, ChecksumAlgorithm.SHA1, ChecksumAlgorithm.SHA256))
            stored("checksum-" + algorithm.toString().toLowerCase(Locale.ROOT), "by-" + algorithm, 1000, algorithm);
        String key = cluster.path("by-CRC64NVME");
        byte[] digits = "123456789"
                .getBytes(
                        StandardCharsets.US_ASCII); // CRC64NVME is told, as the SDK cannot make it without native code
        c.check(
                "checksum-crc64nvme.answers-200",
                sdk.put(bucket, key, digits, r -> r.checksumCRC64NVME("rosUhgp5mIg="))
                        .status(),
                is(200));
        c.check(
                "checksum-crc64nvme.stores-the-body-as-it-is",
                cluster.node(2).blobs().get(bucket + "/" + key).body(),
                sameBytes(digits));
    }

    private void stored(String kind, String name, int sizeBytes, ChecksumAlgorithm algorithm) {
        String key = cluster.path(name);
        byte[] body = c.bytes(sizeBytes);
        SdkAnswer<PutObjectResponse> put = sdk.put(bucket, key, body, r -> r.checksumAlgorithm(algorithm));
        c.check(kind + ".answers-200", put.status(), is(200));
        c.check(
                kind + ".etag-is-that-of-the-body",
                put.value(PutObjectResponse::eTag),
                is("\"" + Digests.sha256(body) + "\""));
        c.check(
                kind + ".stores-the-body-as-it-is",
                cluster.node(2).blobs().get(bucket + "/" + key).body(),
                sameBytes(body));
        c.check(
                kind + ".reads-back-verified",
                sdk.get(bucket, key, r -> r.checksumMode("ENABLED")).value(ResponseBytes::asByteArray),
                sameBytes(body));
    }

    /** Sent by hand, as an SDK does no damage: the checksum is that of an empty body. */
    void damaged() {
        String key = cluster.path("damaged");
        byte[] before = c.bytes(40);
        cluster.node(1).s3().put(bucket, key, before);
        refused(
                "damaged-header",
                cluster.node(1).s3().put(bucket, key, c.bytes(40), "x-amz-checksum-crc32", "AAAAAA=="),
                before);
        byte[] framed =
                "9\r\n123456789\r\n0\r\nx-amz-checksum-crc32:AAAAAA==\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        refused(
                "damaged-trailer",
                cluster.node(1)
                        .s3()
                        .put(
                                bucket,
                                key,
                                framed,
                                "content-encoding",
                                "aws-chunked",
                                "x-amz-trailer",
                                "x-amz-checksum-crc32",
                                "x-amz-content-sha256",
                                "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
                                "x-amz-decoded-content-length",
                                "9"),
                before);
    }

    private void refused(String kind, Reply put, byte[] before) {
        c.check(
                kind + ".is-refused",
                put.status() + " " + S3Document.errorCode(put),
                is(oneOf("400 BadDigest", "501 NotImplemented")));
        c.check(
                kind + ".changes-nothing",
                cluster.node(2).s3().get(bucket, cluster.path("damaged")).body(),
                sameBytes(before));
    }

    void names() {
        List<String> names = List.of("100%41", "a b", "a+b", "a?b=c&d", "grüße/日本");
        for (String name : names) sdk.put("names", name, c.bytes(3));
        c.check(
                "names.are-listed",
                sdk.list("names", r -> {})
                        .value(list ->
                                list.contents().stream().map(S3Object::key).toList()),
                is(names));
        for (String name : names)
            c.check(
                    "names.are-found",
                    cluster.node(2).blobs().get("names/" + name).status(),
                    is(200));
        for (String name : names)
            c.check("names.are-deleted", sdk.delete("names", name).status(), is(204));
        c.check(
                "names.are-gone",
                sdk.list("names", r -> {}).value(list -> list.contents().size()),
                is(0));
    }

    void presigned() {
        String key = cluster.path("presigned");
        byte[] body = c.bytes(60);
        c.check(
                "presigned.put-answers-200",
                cluster.node(1)
                        .http()
                        .put(sdk.presignedPut(bucket, key), body)
                        .send()
                        .status(),
                is(200));
        c.check(
                "presigned.get-gives-the-body",
                cluster.node(1).http().get(sdk.presignedGet(bucket, key)).send().body(),
                sameBytes(body));
    }
}
