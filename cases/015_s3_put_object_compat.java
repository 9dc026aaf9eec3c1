///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION S3 PUT honours digests and preconditions, refuses what it does not support, and a refused PUT changes nothing.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3PutObjectCompat
//DEPS ../lib/Casebook.java
//SYSTEM rimio
//NEEDS redis
//TAGS quick s3 preconditions
//CLAUSES 31 *.xml-code 38 *.keeps-the-body *.status 39 *.keeps-the-generation 58 chunked.decoded-or-refused

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import http.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import kit.Case;
import kit.Digests;
import org.hamcrest.Matcher;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.s3.S3Document;

class S3PutObjectCompat {
    static void main(String[] args) { Case.run(args, S3PutObjectCompat::check); }

    private static final String WRONG = "\"" + "0".repeat(64) + "\"";
    private static final List<Option> UNSUPPORTED = List.of(new Option("acl", r -> r.acl("public-read")), new Option("grant-read", r -> r.grantRead("id=1")),
        new Option("grant-full-control", r -> r.grantFullControl("id=1")), new Option("tagging", r -> r.tagging("a=b")), new Option("redirect", r -> r.websiteRedirectLocation("/x")),
        new Option("lock-mode", r -> r.objectLockMode("GOVERNANCE")), new Option("lock-hold", r -> r.objectLockLegalHoldStatus("ON")), new Option("sse", r -> r.serverSideEncryption("AES256")),
        new Option("kms", r -> r.ssekmsKeyId("k")), new Option("customer-key", r -> r.sseCustomerAlgorithm("AES256")),
        new Option("copy", r -> r.overrideConfiguration(o -> o.putHeader("x-amz-copy-source", "/copies/source"))));

    private record Option(String kind, Consumer<PutObjectRequest.Builder> asked) {}

    private final Case c;
    private final RimioCluster cluster;
    private final String bucket;

    S3PutObjectCompat(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        bucket = cluster.bucket("put-compat");
    }

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            var put = new S3PutObjectCompat(c, cluster);
            c.step("digests and checksums are verified", put::digests);
            c.step("preconditions decide", put::preconditions);
            c.step("unsupported headers are refused", put::headers);
            c.step("unsupported sub-resources are refused", put::subresources);
            c.step("ordinary headers are accepted", put::accepted);
            c.step("chunked uploads are decoded or refused", put::chunked);
        }
    }

    void digests() {
        byte[] body = c.bytes(100);
        c.check("md5-right.answers-200", cluster.node(1).s3().put(bucket, cluster.path("md5"), body, "content-md5", Base64.getEncoder().encodeToString(Digests.md5(body))).status(), is(200));
        c.check("md5-right.stores", cluster.node(2).s3().get(bucket, cluster.path("md5")).body(), sameBytes(body));
        refused("md5-mismatch", 400, "BadDigest", r -> r.contentMD5(Base64.getEncoder().encodeToString(Digests.md5(c.bytes(5)))));
        refused("md5-no-base64", 400, "InvalidDigest", r -> r.contentMD5("!!!"));
        refused("md5-wrong-length", 400, "InvalidDigest", r -> r.contentMD5(Base64.getEncoder().encodeToString(new byte[15])));
        refused("checksum-crc32", oneOf(400, 501), oneOf("BadDigest", "NotImplemented"), r -> r.checksumCRC32("AAAAAA=="));
        refused("checksum-sha256", oneOf(400, 501), oneOf("BadDigest", "NotImplemented"), r -> r.checksumSHA256(Base64.getEncoder().encodeToString(new byte[32])));
    }

    void preconditions() {
        refused("if-none-match-star", 412, "PreconditionFailed", r -> r.ifNoneMatch("*"));
        refused("if-match-wrong", 412, "PreconditionFailed", r -> r.ifMatch(WRONG));
        refused("if-match-list-without-it", 412, "PreconditionFailed", r -> r.ifMatch(WRONG + ", " + WRONG));
        byte[] body = c.bytes(30);
        String etag = cluster.node(1).s3().put(bucket, cluster.path("if"), body).header("etag");
        c.check("if-match-own.writes", cluster.node(2).s3().put(bucket, cluster.path("if"), body, "if-match", etag).status(), is(200));
        c.check("if-match-list.writes", cluster.node(3).s3().put(bucket, cluster.path("if"), body, "if-match", WRONG + ", " + etag).status(), is(200));
        c.check("if-none-match-star.creates", put(3, "if-new", r -> r.ifNoneMatch("*")), is(200));
        int missing = put(1, "if-missing", r -> r.ifMatch(etag));
        c.check("if-match-missing.is-412", missing, is(oneOf(404, 412))); // S3 says 404, which 412 stood for once
        c.recommend("if-match-missing.is-404", missing, is(404));
        c.check("if-match-missing.creates-nothing", cluster.node(2).s3().get(bucket, cluster.path("if-missing")).status(), is(404));
        cluster.node(1).s3().put(bucket, cluster.path("if-gone"), body);
        cluster.node(1).s3().delete(bucket, cluster.path("if-gone"));
        c.check("deleted-counts-as-missing.if-match-is-412", put(2, "if-gone", r -> r.ifMatch("*")), is(oneOf(404, 412)));
        c.check("deleted-counts-as-missing.if-none-match-star-creates", put(2, "if-gone", r -> r.ifNoneMatch("*")), is(200));
    }

    private int put(int node, String key, Consumer<PutObjectRequest.Builder> asked) { return cluster.node(node).sdk().put(bucket, cluster.path(key), c.bytes(30), asked).status(); }

    void headers() {
        cluster.node(1).s3().put("copies", "source", c.bytes(9));
        for (Option option : UNSUPPORTED) refused(option.kind, 501, "NotImplemented", option.asked);
    }

    void subresources() {
        for (String sub : new String[] {"acl", "tagging", "retention", "legal-hold"}) {
            String key = cluster.path("sub-" + sub);
            byte[] before = c.bytes(40);
            cluster.node(1).s3().put(bucket, key, before);
            answered("subresource-" + sub, cluster.node(2).s3().withQuery("PUT", bucket, key, sub, c.bytes(3)));
            unchanged("subresource-" + sub, "sub-" + sub, before);
            answered("subresource-get-" + sub, cluster.node(3).s3().withQuery("GET", bucket, key, sub));
        }
    }

    void accepted() {
        byte[] body = c.bytes(25);
        Reply put = cluster.node(1).s3().put(bucket, cluster.path("meta"), body, "content-type", "image/png", "cache-control", "no-store", "content-disposition", "inline",
            "content-language", "en", "expires", "Thu, 01 Dec 2033 16:00:00 GMT", "x-amz-meta-owner", "me", "authorization", "AWS4-HMAC-SHA256 Credential=x");
        c.check("ordinary-headers.are-accepted", put.status(), is(200));
        c.check("ordinary-headers.store-the-body", cluster.node(2).s3().get(bucket, cluster.path("meta")).body(), sameBytes(body));
        c.check("presign-parameters.are-ignored", cluster.node(3).s3().withQuery("GET", bucket, cluster.path("meta"), "X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Signature=00").body(), sameBytes(body));
    }

    void chunked() {
        String plain = "0123456789abcdef";
        String signature = ";chunk-signature=" + "a".repeat(64) + "\r\n";
        String framed = "10" + signature + plain + "\r\n0" + signature + "\r\n";
        Reply put = cluster.node(1).s3().put(bucket, cluster.path("chunked"), framed.getBytes(StandardCharsets.US_ASCII), "content-encoding", "aws-chunked",
            "x-amz-content-sha256", "STREAMING-AWS4-HMAC-SHA256-PAYLOAD", "x-amz-decoded-content-length", "16");
        Reply get = cluster.node(2).s3().get(bucket, cluster.path("chunked"));
        c.recommend("chunked.decoded-or-refused", put.status() == 200 ? get.text() : get.status() + " after " + put.status(), is(oneOf(plain, "404 after 501", "404 after 400")));
    }

    private void refused(String kind, int status, String code, Consumer<PutObjectRequest.Builder> asked) { refused(kind, is(status), is(code), asked); }

    /** A PUT that asks for this is refused, and the object keeps its body and generation. */
    private void refused(String kind, Matcher<Integer> status, Matcher<String> code, Consumer<PutObjectRequest.Builder> asked) {
        byte[] before = c.bytes(50);
        cluster.node(1).s3().put(bucket, cluster.path(kind), before);
        var put = cluster.node(2).sdk().put(bucket, cluster.path(kind), c.bytes(60), asked);
        c.check(kind + ".status", put.status(), status);
        c.check(kind + ".xml-code", put.errorCode(), code);
        unchanged(kind, kind, before);
    }

    private void answered(String kind, Reply reply) {
        c.check(kind + ".status", reply.status(), is(501));
        c.check(kind + ".xml-code", S3Document.errorCode(reply), is("NotImplemented"));
    }

    private void unchanged(String kind, String key, byte[] before) {
        for (var node : cluster.nodes()) c.check(kind + ".keeps-the-body", node.s3().get(bucket, cluster.path(key)).body(), sameBytes(before));
        c.check(kind + ".keeps-the-generation", cluster.newestHead(bucket + "/" + cluster.path(key)).number("generation"), is(1L));
    }
}
