///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A write with a condition changes an object exactly when the condition holds.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3ConditionalWrites
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 27 free-key.* 28 taken-key.* 29 same-etag.* 30 another-etag.* 31 nothing-there.* 32 multipart.* 33 delete.* 34 copy.* 147 meanwhile.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import kit.Case;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import systems.s3.JudgedBucket;
import systems.s3.SdkAnswer;

class S3ConditionalWrites {
    static void main(String[] args) {
        Case.run(args, S3ConditionalWrites::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3ConditionalWrites(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3ConditionalWrites(c);
        c.step("If-None-Match: * creates an object, and replaces none", run::create);
        c.step("If-Match replaces the object that it names", run::replace);
        c.step("an upload in parts may have a condition", run::multipart);
        c.step("so may a DELETE and a copy", run::others);
    }

    private static final String ANOTHER = "\"00000000000000000000000000000000\"";

    void create() {
        c.check("free-key.answers-200", once("lock", "if-none-match", "*"), is(200));
        c.check("free-key.is-stored", s3.head("lock").status(), is(200));
        byte[] first = s3.bytes("lock");
        refused("taken-key", "lock", first, s3.put("lock", c.bytes(50), r -> r.ifNoneMatch("*")));
    }

    /** An SDK sends again what got no answer, and by then the condition holds no more. */
    private int once(String key, String header, String condition) {
        return s3.signed("PUT", key)
                .header(header, condition)
                .body(c.bytes(50))
                .send()
                .status();
    }

    private void refused(String kind, String key, byte[] before, SdkAnswer<?> answer) {
        c.check(kind + ".is-412", answer.status() + " " + answer.errorCode(), is("412 PreconditionFailed"));
        c.check(kind + ".object-stays", s3.bytes(key), sameBytes(before));
    }

    void replace() {
        byte[] first = c.bytes(50);
        String etag = s3.store("state", first);
        refused("another-etag", "state", first, s3.put("state", c.bytes(50), r -> r.ifMatch(ANOTHER)));
        c.check("same-etag.answers-200", once("state", "if-match", etag), is(200));
        byte[] second = s3.bytes("state");
        c.check("same-etag.is-stored", second, not(sameBytes(first)));
        refused(
                "another-etag",
                "state",
                second,
                s3.put("state", c.bytes(50), r -> r.ifMatch(etag))); // the one that was right before
        c.check(
                "nothing-there.is-refused",
                s3.put("never", c.bytes(50), r -> r.ifMatch(etag)).status(),
                is(oneOf(404, 412)));
        c.check("nothing-there.creates-nothing", s3.head("never").status(), is(404));
    }

    void multipart() throws Exception {
        byte[] before = c.bytes(50);
        s3.store("parts", before);
        var completed = created("parts", () -> {});
        s3.whereOffered(
                "conditions of multipart uploads", completed, () -> refused("multipart", "parts", before, completed));
        var late = created("late", () -> s3.store("late", before));
        s3.whereOffered("conditions of multipart uploads", late, () -> {
            c.check("meanwhile.is-refused", late.status(), is(oneOf(409, 412)));
            c.check("meanwhile.object-stays", s3.bytes("late"), sameBytes(before));
        });
    }

    /** An upload in parts that is to replace nothing. */
    private SdkAnswer<?> created(String key, Runnable meanwhile) {
        String name = s3.key(key);
        String id = s3.ask(s -> s.createMultipartUpload(r -> r.bucket(s3.name()).key(name)))
                .value(r -> r.uploadId());
        String etag = s3.ask(s -> s.uploadPart(
                        r -> r.bucket(s3.name()).key(name).uploadId(id).partNumber(1),
                        RequestBody.fromBytes(c.bytes(50))))
                .value(r -> r.eTag());
        meanwhile.run();
        var part = CompletedPart.builder().partNumber(1).eTag(etag).build();
        return s3.ask(s -> s.completeMultipartUpload(
                r -> r.bucket(s3.name()).key(name).uploadId(id).ifNoneMatch("*").multipartUpload(u -> u.parts(part))));
    }

    void others() throws Exception {
        byte[] before = c.bytes(50);
        s3.store("kept", before);
        var deleted = s3.delete("kept", r -> r.ifMatch(ANOTHER));
        s3.whereOffered("conditions of DELETE", deleted, () -> refused("delete", "kept", before, deleted));
        s3.store("kept", before);
        s3.store("source", c.bytes(60));
        var copied = s3.ask(s -> s.copyObject(r -> r.sourceBucket(s3.name())
                .sourceKey(s3.key("source"))
                .destinationBucket(s3.name())
                .destinationKey(s3.key("kept"))
                .ifNoneMatch("*")));
        s3.whereOffered("conditions of copies", copied, () -> refused("copy", "kept", before, copied));
    }
}
