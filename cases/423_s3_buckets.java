///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A bucket is there once it is made, is not made twice, and goes only when it is empty.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Buckets
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 112 made.* 113 missing.* 114 full.* 115 empty.* 116 again.* 117 name-* 118 region.*

import static org.hamcrest.Matchers.*;

import http.Reply;
import java.time.Duration;
import kit.Case;
import software.amazon.awssdk.services.s3.model.Bucket;
import systems.s3.JudgedBucket;
import systems.s3.SdkAnswer;

class S3Buckets {
    static void main(String[] args) {
        Case.run(args, S3Buckets::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Buckets(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Buckets(c);
        c.step("a bucket that was made is there", run::made);
        c.step("it is not made twice", run::again);
        c.step("it goes when it is empty", run::deleted);
        c.step("its name is like that of a host", run::names);
        c.step("it can be made in a region", run::region);
    }

    /** Buckets may come and go late, other than objects (docs.aws.amazon.com/AmazonS3/latest/userguide/Welcome.html). */
    private static final Duration SOON = Duration.ofSeconds(20);

    private JudgedBucket bucket;

    private int head(JudgedBucket which) {
        return s3.ask(s -> s.headBucket(r -> r.bucket(which.name()))).status();
    }

    void made() {
        bucket = s3.another();
        c.checkWithin(SOON, "made.head-is-200", () -> head(bucket), is(200));
        c.checkWithin(
                SOON,
                "made.is-listed",
                () -> s3.ask(s -> s.listBuckets())
                        .value(l -> l.buckets().stream().map(Bucket::name).toList()),
                hasItem(bucket.name()));
        SdkAnswer<?> head = s3.ask(s -> s.headBucket(r -> r.bucket(s3.name() + "-never")));
        c.check("missing.head-is-404", head.status(), is(404));
        SdkAnswer<?> list = s3.ask(s -> s.listObjectsV2(r -> r.bucket(s3.name() + "-never")));
        c.check("missing.status-and-code", list.status() + " " + list.errorCode(), is("404 NoSuchBucket"));
    }

    void again() {
        bucket.store("a", c.bytes(10));
        Reply again = bucket.createBucket("", "");
        c.check(
                "again.is-refused-or-harmless",
                again.status() + " " + s3.errorCode(again),
                is(oneOf("409 BucketAlreadyOwnedByYou", "200 ")));
        c.check("again.objects-stay", bucket.head("a").status(), is(200));
    }

    void deleted() {
        SdkAnswer<?> full = s3.ask(s -> s.deleteBucket(r -> r.bucket(bucket.name())));
        c.check("full.status-and-code", full.status() + " " + full.errorCode(), is("409 BucketNotEmpty"));
        c.check("full.object-stays", bucket.head("a").status(), is(200));
        JudgedBucket emptied = s3.another(); // some servers have deleted the full one
        emptied.store("a", c.bytes(10));
        emptied.delete("a");
        c.check(
                "empty.answers-204",
                s3.ask(s -> s.deleteBucket(r -> r.bucket(emptied.name()))).status(),
                is(204));
        c.checkWithin(SOON, "empty.is-gone", () -> head(emptied), is(404));
    }

    void names() {
        refused("name-capitals", s3.createBucket("-ABC", ""));
        refused("name-too-long", s3.createBucket("-" + "x".repeat(64 - s3.name().length()), ""));
    }

    private void refused(String kind, Reply answer) {
        c.check(kind + ".is-refused", answer.status() + " " + s3.errorCode(answer), is("400 InvalidBucketName"));
    }

    void region() throws Exception {
        Reply made = s3.createBucket(
                "-eu",
                "<CreateBucketConfiguration"
                    + " xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"><LocationConstraint>eu-west-1</LocationConstraint></CreateBucketConfiguration>");
        s3.whereOffered("regions of buckets", made, () -> {
            c.check("region.bucket-is-made", made.status(), is(200));
            c.check(
                    "region.is-told",
                    s3.ask(s -> s.getBucketLocation(r -> r.bucket(s3.name() + "-eu")))
                            .value(l -> l.locationConstraintAsString()),
                    is("eu-west-1"));
        });
    }
}
