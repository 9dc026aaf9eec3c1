///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Metadata and headers that are given to an object come back as they were, and no more than these.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Metadata
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 10 metadata.* 11 long-metadata.* 12 headers.* 13 encoding.* 14 *.no-aws-chunked 15 response.*

import static org.hamcrest.Matchers.*;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import kit.Case;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import systems.s3.JudgedBucket;

class S3Metadata {
    static void main(String[] args) {
        Case.run(args, S3Metadata::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Metadata(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Metadata(c);
        c.step("user metadata comes back as it was given", run::metadata);
        c.step("so do the headers that browsers go by", run::headers);
        c.step("how an object was sent is no encoding of it", run::encoding);
        c.step("a GET may replace headers for itself", run::replaced);
    }

    void metadata() {
        Map<String, String> given =
                Map.of("mtime", "1700000000.123456789", "note", "a b, c;d=e \"f\"", "with-dashes", "x");
        s3.put("a", c.bytes(10), r -> r.metadata(given));
        c.check(
                "metadata.by-get",
                s3.get("a").value(r -> r.response().metadata()),
                is(given)); // programs look it up by these names
        c.check("metadata.by-head", s3.head("a").value(HeadObjectResponse::metadata), is(given));
        Map<String, String> all = Map.of("long", "x".repeat(1996)); // its name counts, too
        c.check(
                "long-metadata.is-taken",
                s3.put("long", c.bytes(10), r -> r.metadata(all)).status(),
                is(200));
        c.check(
                "long-metadata.is-whole",
                s3.head("long").header("x-amz-meta-long").length(),
                is(1996));
    }

    void headers() {
        Instant expires = Instant.parse("2031-05-01T12:00:00Z");
        s3.put(
                "b",
                c.bytes(10),
                r -> r.contentType("text/html; charset=utf-8")
                        .cacheControl("max-age=60, public")
                        .contentDisposition("attachment; filename=\"a b.html\"")
                        .contentLanguage("de-CH")
                        .expires(expires));
        for (String way : new String[] {"get", "head"}) {
            var answer = way.equals("get") ? s3.get("b") : s3.head("b");
            c.check(
                    "headers.content-type",
                    answer.header("content-type").replace(" ", "").toLowerCase(Locale.ROOT),
                    is("text/html;charset=utf-8"));
            c.check("headers.cache-control", answer.header("cache-control"), is("max-age=60, public"));
            c.check(
                    "headers.content-disposition",
                    answer.header("content-disposition"),
                    is("attachment; filename=\"a b.html\""));
            c.check("headers.content-language", answer.header("content-language"), is("de-CH"));
            c.check("headers.expires", answer.header("expires"), is("Thu, 01 May 2031 12:00:00 GMT"));
        }
    }

    /** The SDK frames what it uploads, and says so by the same header. */
    void encoding() {
        s3.upload("plain", c.bytes(10), r -> {});
        c.check("plain.no-aws-chunked", s3.get("plain").header("content-encoding"), not(containsString("aws-chunked")));
        s3.upload("packed", c.bytes(10), r -> r.contentEncoding("gzip"));
        c.check("encoding.is-kept", s3.head("packed").header("content-encoding"), containsString("gzip"));
        c.check(
                "packed.no-aws-chunked",
                s3.head("packed").header("content-encoding"),
                not(containsString("aws-chunked")));
    }

    void replaced() {
        s3.put("c", c.bytes(10), r -> r.contentType("text/plain"));
        var get = s3.get(
                "c",
                r -> r.responseContentType("text/x-other")
                        .responseContentDisposition("attachment; filename=\"c.txt\"")
                        .responseCacheControl("no-cache"));
        c.check("response.content-type", get.header("content-type"), startsWith("text/x-other"));
        c.check(
                "response.content-disposition",
                get.header("content-disposition"),
                is("attachment; filename=\"c.txt\""));
        c.check("response.cache-control", get.header("cache-control"), is("no-cache"));
        c.check("response.lasts-for-one-get", s3.get("c").header("content-type"), startsWith("text/plain"));
    }
}
