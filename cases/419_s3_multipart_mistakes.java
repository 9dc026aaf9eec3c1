///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION An upload in parts that makes no sense is refused by the code that clients know, and leaves the object that was there.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3MultipartMistakes
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 82 wrong-etag.* never-sent.* 83 order.* 84 too-small.* 85 aborted.* 86 number-* 141 no-parts.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import kit.Case;
import systems.s3.JudgedBucket;
import systems.s3.PartedUpload;
import systems.s3.SdkAnswer;

class S3MultipartMistakes {
    static void main(String[] args) {
        Case.run(args, S3MultipartMistakes::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3MultipartMistakes(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3MultipartMistakes(c);
        c.step("parts that were not sent so are refused", run::parts);
        c.step("so are parts in disorder, and small ones", run::order);
        c.step("an aborted upload is gone", run::aborted);
        c.step("a part has a number from 1 to 10,000", run::numbers);
    }

    private static final String ANOTHER = "\"00000000000000000000000000000000\"";

    private void refused(String kind, String how, SdkAnswer<?> answer) {
        c.check(kind + ".is-refused", answer.status() + " " + answer.errorCode(), is(how));
    }

    void parts() {
        var wrong = PartedUpload.begin(s3, "a");
        wrong.part(1, c.bytes(100));
        wrong.named(1, ANOTHER);
        refused("wrong-etag", "400 InvalidPart", wrong.complete());
        c.check("wrong-etag.there-is-no-object", s3.head("a").status(), is(404));
        var missing = PartedUpload.begin(s3, "b");
        missing.named(1, ANOTHER);
        refused("never-sent", "400 InvalidPart", missing.complete());
        c.check("no-parts.is-refused", PartedUpload.begin(s3, "b").complete().status(), is(400));
    }

    void order() {
        var disorder = PartedUpload.begin(s3, "c");
        disorder.part(2, c.bytes(PartedUpload.LEAST_BYTES));
        disorder.part(1, c.bytes(PartedUpload.LEAST_BYTES));
        refused("order", "400 InvalidPartOrder", disorder.completeAsSent());
        var small = PartedUpload.begin(s3, "d");
        small.part(1, c.bytes(PartedUpload.LEAST_BYTES - 1));
        small.part(2, c.bytes(100));
        refused("too-small", "400 EntityTooSmall", small.complete());
    }

    void aborted() {
        byte[] before = c.bytes(100);
        s3.store("e", before);
        var upload = PartedUpload.begin(s3, "e");
        upload.part(1, c.bytes(100));
        c.check("aborted.answers-204", upload.abort().status(), is(204));
        refused("aborted", "404 NoSuchUpload", upload.complete());
        c.check("aborted.object-stays", s3.bytes("e"), sameBytes(before));
    }

    void numbers() {
        var upload = PartedUpload.begin(s3, "f");
        c.check("number-0.is-refused", upload.part(0, c.bytes(100)).status(), is(400));
        c.check("number-10001.is-refused", upload.part(10_001, c.bytes(100)).status(), is(400));
        c.check("number-10000.is-taken", upload.part(10_000, c.bytes(100)).status(), is(200));
    }
}
