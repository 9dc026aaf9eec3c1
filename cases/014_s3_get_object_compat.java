///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION S3 GET answers ranges, parts and header overrides as clients expect, and refuses what it does not support.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3GetObjectCompat
//DEPS ../lib/Casebook.java
//SYSTEM rimio
//NEEDS redis
//TAGS quick s3 ranges
//CLAUSES 31 *.xml-code 34 get.whole-object-is-200 range.answers-206 36 override.* part-beyond.is-no-success 37 version-*.is-501 version-delete.changes-nothing

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Percent;
import http.Reply;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import kit.Case;
import kit.Digests;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.s3.S3Document;
import systems.s3.SdkAnswer;

class S3GetObjectCompat {
    static void main(String[] args) { Case.run(args, S3GetObjectCompat::check); }

    private static final int SIZE = 1000;
    private final Case c;
    private final RimioCluster cluster;
    private final String bucket;
    private final String key;
    private final byte[] body;

    S3GetObjectCompat(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        bucket = cluster.bucket("get-compat");
        key = cluster.path("dir/object.bin");
        body = c.bytes(SIZE);
        cluster.node(1).s3().put(bucket, key, body);
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            var get = new S3GetObjectCompat(c, cluster);
            c.step("a range gives its bytes and nothing else", get::ranges);
            c.step("part 1 is the whole of a small object", get::parts);
            c.step("response headers are overridden as asked", get::overrides);
            c.step("bad dates are refused", get::dates);
            c.step("versions and customer keys are refused", get::unsupported);
            c.step("a deleted key is gone for every form of GET", get::deleted);
        }
    }

    private SdkAnswer<ResponseBytes<GetObjectResponse>> get(int node, Consumer<GetObjectRequest.Builder> more) { return cluster.node(node).sdk().get(bucket, key, more); }

    /** What an SDK would not send. */
    private Reply raw(int node, String query, String... headers) {
        var request = cluster.node(node).http().get("/" + bucket + "/" + Percent.path(key) + query);
        for (int i = 0; i + 1 < headers.length; i += 2) request.header(headers[i], headers[i + 1]);
        return request.send();
    }

    void ranges() {
        for (int[] r : new int[][] {{0, 0}, {0, 99}, {100, 499}, {999, 999}, {0, 999}, {500, 998}}) {
            for (int node = 1; node <= 3; node++) {
                var reply = get(node, g -> g.range("bytes=" + r[0] + "-" + r[1]));
                c.check("range.answers-206", reply.status(), is(206));
                c.check("range.exact-bytes", reply.value(ResponseBytes::asByteArray), sameBytes(Arrays.copyOfRange(body, r[0], r[1] + 1)));
                c.check("range.content-range", reply.value(g -> g.response().contentRange()), is("bytes " + r[0] + "-" + r[1] + "/" + SIZE));
                c.check("range.content-length", reply.value(g -> g.response().contentLength()), is(r[1] - r[0] + 1L));
                c.check("range.etag-of-the-whole", reply.value(g -> g.response().eTag()), is("\"" + Digests.sha256(body) + "\""));
            }
        }
        error("range-past-the-end", get(1, g -> g.range("bytes=1000-1001")), 416, "InvalidRange");
        c.check("get.announces-ranges", get(2, g -> {}).value(g -> g.response().acceptRanges()), is("bytes"));
        c.check("get.whole-object-is-200", get(2, g -> {}).status(), is(200));
    }

    void parts() {
        var first = get(1, g -> g.partNumber(1));
        c.check("part-1.answers-200-or-206", first.status(), is(oneOf(200, 206)));
        c.check("part-1.is-the-whole", first.value(ResponseBytes::asByteArray), sameBytes(body));
        for (int bad : new int[] {0, -1, 10001}) error("part-bad-number", get(1, g -> g.partNumber(bad)), 400, "InvalidArgument");
        for (String bad : new String[] {"one", ""}) error("part-bad-number", raw(1, "?partNumber=" + bad), 400, "InvalidArgument");
        error("part-with-range", get(1, g -> g.partNumber(1).range("bytes=0-1")), 400, "InvalidArgument");
        c.check("part-beyond.is-no-success", get(1, g -> g.partNumber(2)).status(), is(oneOf(400, 416)));
    }

    void overrides() {
        Map<String, String> wanted = new TreeMap<>(Map.of("cache-control", "no-cache", "content-disposition", "attachment; filename=\"a b.bin\"", "content-encoding", "identity",
            "content-language", "de", "content-type", "text/plain", "expires", "Thu, 01 Dec 2033 16:00:00 GMT"));
        var all = get(1, g -> g.responseCacheControl("no-cache").responseContentDisposition("attachment; filename=\"a b.bin\"").responseContentEncoding("identity")
            .responseContentLanguage("de").responseContentType("text/plain").responseExpires(Instant.parse("2033-12-01T16:00:00Z")));
        c.check("override.answers-200", all.status(), is(200));
        wanted.forEach((header, value) -> c.check("override." + header, all.header(header), is(value)));
        c.check("override.body-unchanged", all.value(ResponseBytes::asByteArray), sameBytes(body));
        wanted.forEach((header, value) -> c.check("override-alone." + header, raw(2, "?response-" + header + "=" + Percent.query(value)).header(header), is(value)));
        c.check("override.only-when-asked", get(3, g -> {}).header("content-disposition"), is(emptyString()));
    }

    void dates() {
        for (String header : new String[] {"if-modified-since", "if-unmodified-since"})
            for (String date : new String[] {"yesterday", "2026-99-99", "Thu, 32 Dec 2033 16:00:00 GMT"})
                error("bad-date", raw(1, "", header, date), 400, "InvalidArgument");
        c.check("good-date.answers-200", get(1, g -> g.ifModifiedSince(Instant.parse("2001-01-01T00:00:00Z"))).status(), is(200));
    }

    void unsupported() {
        error("version-get", get(1, g -> g.versionId("v1")), 501, "NotImplemented");
        error("customer-key", get(2, g -> g.sseCustomerAlgorithm("AES256")), 501, "NotImplemented");
        c.recommend("version-head.is-501", cluster.node(1).sdk().head(bucket, key, h -> h.versionId("v1")).status(), is(501));
        String other = cluster.path("versioned");
        cluster.node(1).s3().put(bucket, other, body);
        c.recommend("version-delete.is-501", cluster.node(1).sdk().delete(bucket, other, d -> d.versionId("v1")).status(), is(501));
        c.recommend("version-delete.changes-nothing", cluster.node(2).s3().get(bucket, other).body(), sameBytes(body));
    }

    void deleted() {
        String gone = cluster.path("gone");
        cluster.node(3).s3().put(bucket, gone, body);
        cluster.node(3).sdk().delete(bucket, gone);
        for (int node = 1; node <= 3; node++) {
            error("deleted-get", cluster.node(node).sdk().get(bucket, gone), 404, "NoSuchKey");
            error("deleted-range", cluster.node(node).sdk().get(bucket, gone, g -> g.range("bytes=0-1")), 404, "NoSuchKey");
            error("deleted-override", cluster.node(node).sdk().get(bucket, gone, g -> g.responseContentType("a/b")), 404, "NoSuchKey");
        }
    }

    private void error(String what, SdkAnswer<?> answer, int status, String code) { error(what, answer.status(), answer.errorCode(), status, code); }

    private void error(String what, Reply reply, int status, String code) { error(what, reply.status(), S3Document.errorCode(reply), status, code); }

    private void error(String what, int toldStatus, String toldCode, int status, String code) {
        c.check(what + ".status", toldStatus, is(status));
        c.check(what + ".xml-code", toldCode, is(code));
    }
}
