///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A server that keeps the checksum of an object tells it to whoever asks, also of an object that came in parts.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3ToldChecksums
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick
//CLAUSES 52 told.* 53 attributes.* 54 parts.*

import static org.hamcrest.Matchers.*;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import kit.Case;
import kit.Digests;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import systems.s3.JudgedBucket;

class S3ToldChecksums {
    static void main(String[] args) {
        Case.run(args, S3ToldChecksums::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3ToldChecksums(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final byte[] DIGITS = "123456789".getBytes(StandardCharsets.US_ASCII);
    private static final String CRC32 = "y/Q5Jg==";

    static void check(Case c) {
        var run = new S3ToldChecksums(c);
        c.step("a checksum is told to whoever asks", run::told);
        c.step("so is that of an object of parts", run::parts);
    }

    void told() throws Exception {
        s3.signed("PUT", "a").header("x-amz-checksum-crc32", CRC32).body(DIGITS).send();
        c.check(
                "told.with-get",
                s3.get("a", r -> r.checksumMode(ChecksumMode.ENABLED)).header("x-amz-checksum-crc32"),
                is(CRC32));
        c.check(
                "told.with-head",
                s3.head("a", r -> r.checksumMode(ChecksumMode.ENABLED)).header("x-amz-checksum-crc32"),
                is(CRC32));
        var attributes = s3.ask(s -> s.getObjectAttributes(r -> r.bucket(s3.name())
                .key(s3.key("a"))
                .objectAttributes(ObjectAttributes.E_TAG, ObjectAttributes.OBJECT_SIZE, ObjectAttributes.CHECKSUM)));
        s3.whereOffered("GetObjectAttributes", attributes, () -> {
            c.check("attributes.size", attributes.value(a -> a.objectSize()), is(9L));
            c.check("attributes.etag", attributes.value(a -> a.eTag()), is("25f9e794323b453885f5181f1b624d0b"));
            c.check(
                    "attributes.checksum",
                    attributes.value(
                            a -> a.checksum() == null ? null : a.checksum().checksumCRC32()),
                    is(CRC32));
        });
    }

    /** A checksum of checksums: that of the parts' digests, one after the other, and how many there are. */
    void parts() throws Exception {
        var begun = s3.ask(s -> s.createMultipartUpload(
                r -> r.bucket(s3.name()).key(s3.key("b")).checksumAlgorithm(ChecksumAlgorithm.SHA256)));
        s3.whereOffered("checksums of multipart uploads", begun, () -> {
            String sum =
                    Base64.getEncoder().encodeToString(java.util.HexFormat.of().parseHex(Digests.sha256(DIGITS)));
            var part = s3.ask(s -> s.uploadPart(
                    r -> r.bucket(s3.name())
                            .key(s3.key("b"))
                            .uploadId(begun.value(u -> u.uploadId()))
                            .partNumber(1)
                            .checksumSHA256(sum),
                    RequestBody.fromBytes(DIGITS)));
            var completed = s3.ask(s -> s.completeMultipartUpload(r -> r.bucket(s3.name())
                    .key(s3.key("b"))
                    .uploadId(begun.value(u -> u.uploadId()))
                    .multipartUpload(u -> u.parts(List.of(CompletedPart.builder()
                            .partNumber(1)
                            .eTag(part.value(p -> p.eTag()))
                            .checksumSHA256(sum)
                            .build())))));
            String ofSums = Base64.getEncoder()
                    .encodeToString(java.util.HexFormat.of()
                            .parseHex(Digests.sha256(Base64.getDecoder().decode(sum))));
            c.check("parts.checksum-of-checksums", completed.value(r -> r.checksumSHA256()), is(ofSums + "-1"));
        });
    }
}
