///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A copy is what its source was, or has the metadata that the request gives, and is made only on the conditions that it names.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Copies
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 92 copy.* 93 replaced.* 94 itself.* 95 missing.* 96 condition.* 97 answer.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.util.Map;
import java.util.function.Consumer;
import kit.Case;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.CopyObjectResponse;
import software.amazon.awssdk.services.s3.model.MetadataDirective;
import systems.s3.JudgedBucket;
import systems.s3.SdkAnswer;

class S3Copies {
    static void main(String[] args) {
        Case.run(args, S3Copies::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Copies(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Copies(c);
        c.step("a copy has all of its source", run::copy);
        c.step("or the metadata of the request", run::replaced);
        c.step("an object is copied to itself to change its metadata", run::itself);
        c.step("no source, no copy", run::refused);
    }

    private byte[] body;

    private SdkAnswer<CopyObjectResponse> copy(String from, String to, Consumer<CopyObjectRequest.Builder> more) {
        return s3.ask(s -> s.copyObject(r -> more.accept(r.sourceBucket(s3.name())
                .sourceKey(s3.key(from))
                .destinationBucket(s3.name())
                .destinationKey(s3.key(to)))));
    }

    void copy() {
        body = c.bytes(1000);
        s3.signed("PUT", "source")
                .header("content-type", "image/png")
                .header("x-amz-meta-owner", "ann")
                .header("x-amz-meta-year", "2026")
                .body(body)
                .send();
        var copied = copy("source", "copy", r -> {});
        c.check("copy.has-the-bytes", s3.bytes("copy"), sameBytes(body));
        has("copy", "copy", "image/png ann 2026");
        c.check(
                "answer.tells-the-etag",
                copied.value(r -> r.copyObjectResult().eTag()),
                is(s3.head("copy").header("etag")));
        c.check("answer.tells-the-time", copied.value(r -> r.copyObjectResult().lastModified()), notNullValue());
    }

    private void has(String kind, String key, String typeAndMetadata) {
        var head = s3.head(key);
        c.check(
                kind + ".type-and-metadata",
                (head.header("content-type") + " " + head.header("x-amz-meta-owner") + " "
                                + head.header("x-amz-meta-year"))
                        .strip(),
                is(typeAndMetadata));
    }

    void replaced() {
        copy(
                "source",
                "other",
                r -> r.metadataDirective(MetadataDirective.REPLACE)
                        .contentType("text/css")
                        .metadata(Map.of("owner", "ben")));
        c.check("replaced.has-the-bytes", s3.bytes("other"), sameBytes(body));
        has("replaced", "other", "text/css ben");
    }

    void itself() {
        c.check(
                "itself.answers-200",
                copy(
                                "source",
                                "source",
                                r -> r.metadataDirective(MetadataDirective.REPLACE)
                                        .contentType("text/css")
                                        .metadata(Map.of("year", "2027")))
                        .status(),
                is(200));
        c.check("itself.keeps-the-bytes", s3.bytes("source"), sameBytes(body));
        has("itself", "source", "text/css  2027");
    }

    void refused() {
        var none = copy("never", "copy", r -> {});
        c.check("missing.status-and-code", none.status() + " " + none.errorCode(), is("404 NoSuchKey"));
        var changed = copy("source", "unwanted", r -> r.copySourceIfMatch("\"00000000000000000000000000000000\""));
        c.check("condition.another-etag-is-412", changed.status(), is(412));
        c.check("condition.makes-no-copy", s3.head("unwanted").status(), is(404));
        c.check(
                "condition.the-same-etag-is-200",
                copy(
                                "source",
                                "wanted",
                                r -> r.copySourceIfMatch(s3.head("source").header("etag")))
                        .status(),
                is(200));
    }
}
