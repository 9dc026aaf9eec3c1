///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION What is put on an S3 server is read byte for byte, with the ETag, the time and the length that programs go by, and a missing object is told as such.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3ObjectsOnAnyServer
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core first
//CLAUSES 1 *.whole-body 2 empty.* 3 *.same-etag overwritten.another-etag 4 *.etag-is-md5 5 overwritten.* 6 *.has-last-modified 7 head.* 8 get-missing.* 9 head-missing.* 20 *.whole-object-is-200 98 delete.* 99 delete-again.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.util.HexFormat;
import java.util.Map;
import kit.Case;
import kit.Digests;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import systems.s3.JudgedBucket;
import systems.s3.SdkAnswer;

class S3ObjectsOnAnyServer {
    static void main(String[] args) {
        Case.run(args, S3ObjectsOnAnyServer::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3ObjectsOnAnyServer(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3ObjectsOnAnyServer(c);
        c.step("bodies of any size are read as they were put", run::sizes);
        c.step("a second PUT replaces all of the first", run::overwritten);
        c.step("HEAD tells what GET does", run::head);
        c.step("a missing object is told as such", run::missing);
        c.step("a deleted object is gone", run::deleted);
    }

    void sizes() {
        stored("empty", 0);
        stored("small", 5);
        stored("frames", 300_000); // more than one frame of the SDK
        stored("large", 6 << 20);
        c.check("empty.is-listed", s3.keys("empty"), contains("empty"));
        byte[] body = c.bytes(5000);
        c.check("plain.etag-is-md5", s3.store("plain", body), is(md5(body)));
    }

    private void stored(String key, int sizeBytes) {
        byte[] body = c.bytes(sizeBytes);
        SdkAnswer<PutObjectResponse> put = s3.upload(key, body, r -> {});
        c.check(key + ".put-answers-200", put.status(), is(200));
        SdkAnswer<ResponseBytes<GetObjectResponse>> get = s3.get(key);
        c.check(key + ".whole-object-is-200", get.status(), is(200));
        c.check(key + ".whole-body", get.value(ResponseBytes::asByteArray), sameBytes(body));
        c.check(key + ".same-etag", get.value(r -> r.response().eTag()), is(put.value(PutObjectResponse::eTag)));
        c.check(key + ".has-last-modified", get.value(r -> r.response().lastModified()), notNullValue());
    }

    private static String md5(byte[] body) {
        return "\"" + HexFormat.of().formatHex(Digests.md5(body)) + "\"";
    }

    void overwritten() {
        s3.put(
                "twice",
                c.bytes(1000),
                r -> r.contentType("image/png").metadata(Map.of("owner", "ann", "first", "yes")));
        String before = s3.head("twice").header("etag");
        String after = s3.put(
                        "twice", c.bytes(10), r -> r.contentType("text/css").metadata(Map.of("owner", "ben")))
                .header("etag");
        var get = s3.get("twice");
        c.check("overwritten.has-the-new-length", get.header("content-length"), is("10"));
        c.check("overwritten.another-etag", get.header("etag"), allOf(is(after), not(before)));
        c.check("overwritten.has-the-new-type", get.header("content-type"), is("text/css"));
        c.check(
                "overwritten.has-the-new-metadata-alone",
                get.header("x-amz-meta-owner") + get.header("x-amz-meta-first"),
                is("ben"));
    }

    void head() {
        s3.put("head", c.bytes(700), r -> r.contentType("text/css").metadata(Map.of("owner", "ann")));
        SdkAnswer<HeadObjectResponse> head = s3.head("head");
        c.check("head.answers-200", head.status(), is(200));
        c.check("head.tells-the-length", head.value(HeadObjectResponse::contentLength), is(700L));
        c.check("head.tells-the-type", head.value(HeadObjectResponse::contentType), is("text/css"));
        c.check("head.tells-the-metadata", head.header("x-amz-meta-owner"), is("ann"));
        c.check(
                "head.same-etag",
                head.value(HeadObjectResponse::eTag),
                is(s3.get("head").header("etag")));
        c.check("head.has-last-modified", head.value(HeadObjectResponse::lastModified), notNullValue());
    }

    void missing() {
        var get = s3.get("never");
        c.check("get-missing.status-and-code", get.status() + " " + get.errorCode(), is("404 NoSuchKey"));
        c.check("get-missing.throws-no-such-key", get.thrown(), is("NoSuchKeyException"));
        c.check("head-missing.is-404", s3.head("never").status(), is(404));
    }

    void deleted() {
        c.check("delete.answers-204", s3.delete("small").status(), is(204));
        c.check("delete.object-is-gone", s3.get("small").status(), is(404));
        c.check("delete-again.answers-204", s3.delete("small").status(), is(204));
    }
}
