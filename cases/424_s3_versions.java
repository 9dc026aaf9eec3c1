///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Where versions are kept, an overwritten or deleted object can be had back.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Versions
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick
//CLAUSES 120 version.* 121 mark.* 122 back.* 123 list.* 124 gone.* 142 many.*

import static org.hamcrest.Matchers.*;

import java.time.Duration;
import java.util.List;
import kit.Case;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import systems.s3.JudgedBucket;

class S3Versions {
    static void main(String[] args) {
        Case.run(args, S3Versions::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Versions(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Versions(c);
        c.step("versions are kept, if the server can", run::versions);
    }

    /** Versions may be kept a while after that was asked (docs.aws.amazon.com/AmazonS3/latest/userguide/Welcome.html). */
    private static final Duration SOON = Duration.ofSeconds(20);

    private JudgedBucket bucket;

    void versions() {
        bucket = s3.another();
        var on = bucket.ask(s -> s.putBucketVersioning(
                r -> r.bucket(bucket.name()).versioningConfiguration(v -> v.status(BucketVersioningStatus.ENABLED))));
        s3.requireOffered("versions", on);
        c.checkWithin(
                SOON,
                "version.each-has-an-id",
                () -> bucket.put("first", c.bytes(1)).header("x-amz-version-id"),
                not(emptyString()));
        String first = bucket.put("a", c.bytes(10)).header("x-amz-version-id");
        String second = bucket.put("a", c.bytes(20)).header("x-amz-version-id");
        c.check("version.each-has-an-id", List.of(first, second), everyItem(not(emptyString())));
        c.check("version.ids-differ", first, not(second));
        c.check("version.older-one-is-read", length(first), is("10"));
        c.check("version.newest-one-is-read", bucket.get("a").header("content-length"), is("20"));

        String mark = bucket.delete("a").header("x-amz-version-id");
        c.check("mark.get-is-404", bucket.get("a").status(), is(404));
        c.check("mark.versions-stay", length(second), is("20"));
        var list = bucket.ask(
                s -> s.listObjectVersions(r -> r.bucket(bucket.name()).prefix("a")));
        c.check(
                "list.newest-first",
                list.value(
                        l -> l.versions().stream().map(ObjectVersion::versionId).toList()),
                is(List.of(second, first)));
        c.check(
                "list.has-the-mark",
                list.value(l -> l.deleteMarkers().stream()
                        .map(DeleteMarkerEntry::versionId)
                        .toList()),
                is(List.of(mark)));
        c.check(
                "list.says-which-is-latest",
                list.value(l -> l.deleteMarkers().stream()
                        .map(DeleteMarkerEntry::isLatest)
                        .toList()),
                is(List.of(true)));

        bucket.delete("a", r -> r.versionId(mark));
        c.check("back.without-the-mark", bucket.get("a").header("content-length"), is("20"));
        bucket.delete("a", r -> r.versionId(second));
        c.check("gone.by-its-id", bucket.get("a", r -> r.versionId(second)).status(), is(404));
        c.check("gone.the-one-before-is-there", bucket.get("a").header("content-length"), is("10"));

        bucket.put("b", c.bytes(10));
        var many =
                bucket.ask(s -> s.deleteObjects(r -> r.bucket(bucket.name()).delete(d -> d.objects(o -> o.key("b")))));
        String made = bucket.ask(
                        s -> s.listObjectVersions(r -> r.bucket(bucket.name()).prefix("b")))
                .value(l -> l.deleteMarkers().getFirst().versionId());
        c.check("many.tells-the-mark", many.value(d -> d.deleted().getFirst().deleteMarkerVersionId()), is(made));
    }

    private String length(String version) {
        return bucket.get("a", r -> r.versionId(version)).header("content-length");
    }
}
