///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION An object that is uploaded in parts is there once the upload is completed, made of its parts by their numbers, and not before.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Multipart
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 78 order.* 79 before.* 80 again.* 81 given.* 87 parts.* 89 uploads.* 90 copied-part.* 91 one-part.* 146 repeated.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kit.Case;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import systems.s3.JudgedBucket;
import systems.s3.PartedUpload;

class S3Multipart {
    static void main(String[] args) {
        Case.run(args, S3Multipart::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Multipart(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Multipart(c);
        c.step("parts become an object when the upload is completed", run::upload);
        c.step("a part can be a range of another object", run::copied);
        c.step("it can be read by itself", run::onePart);
    }

    private byte[] first;
    private byte[] last;

    void upload() {
        first = c.bytes(PartedUpload.LEAST_BYTES);
        last = c.bytes(1000);
        var upload = PartedUpload.begin(s3, "large");
        upload.part(7, last); // numbers may be left out, and come in any order
        upload.part(2, c.bytes(PartedUpload.LEAST_BYTES));
        upload.part(2, first);
        var parts = s3.ask(
                s -> s.listParts(r -> r.bucket(s3.name()).key(s3.key("large")).uploadId(upload.id())));
        c.check(
                "parts.numbers-and-sizes",
                parts.value(p -> p.parts().stream()
                        .map(x -> x.partNumber() + " " + x.size())
                        .toList()),
                is(List.of("2 " + first.length, "7 1000")));
        c.check(
                "parts.have-etags",
                parts.value(p -> p.parts().stream().map(x -> x.eTag()).toList()),
                everyItem(not(emptyOrNullString())));
        c.check("uploads.are-listed", uploads(), hasItem(upload.id()));
        c.check("before.there-is-no-object", s3.head("large").status(), is(404));
        c.check("before.none-is-listed", s3.keys("large"), is(empty()));
        c.check("order.completes", upload.complete().status(), is(200));
        c.check(
                "repeated.answers-200",
                upload.complete().status(),
                is(200)); // as an SDK sends it whose answer was lost
        byte[] whole = s3.bytes("large");
        c.check(
                "order.by-numbers",
                whole == null ? null : Arrays.copyOfRange(whole, Math.max(0, whole.length - 1000), whole.length),
                sameBytes(last));
        c.check(
                "again.the-later-part-counts",
                whole == null ? null : Arrays.copyOf(whole, whole.length - 1000),
                sameBytes(first));
        c.check("uploads.end", uploads(), not(hasItem(upload.id())));
    }

    private List<String> uploads() {
        return s3.ask(s -> s.listMultipartUploads(r -> r.bucket(s3.name()).prefix(s3.key(""))))
                                .value(ListMultipartUploadsResponse::uploads)
                        instanceof List<MultipartUpload> all
                ? all.stream().map(MultipartUpload::uploadId).toList()
                : List.of();
    }

    void copied() {
        byte[] source = c.bytes(2000);
        s3.store("source", source);
        var upload = PartedUpload.begin(s3, "copied");
        var part = s3.ask(s -> s.uploadPartCopy(r -> r.sourceBucket(s3.name())
                .sourceKey(s3.key("source"))
                .copySourceRange("bytes=500-1499")
                .destinationBucket(s3.name())
                .destinationKey(s3.key("copied"))
                .uploadId(upload.id())
                .partNumber(1)));
        c.check("copied-part.answers-200", part.status(), is(200));
        upload.named(1, part.value(p -> p.copyPartResult().eTag()));
        upload.complete();
        c.check("copied-part.has-the-range", s3.bytes("copied"), sameBytes(Arrays.copyOfRange(source, 500, 1500)));
    }

    void onePart() throws Exception {
        var upload = PartedUpload.begin(
                s3,
                "single",
                r -> r.contentType("image/png")
                        .metadata(Map.of("owner", "ann"))); // with numbers left out, it is not said which part is meant
        upload.part(1, c.bytes(1000));
        upload.complete();
        c.check("given.type", s3.head("single").header("content-type"), is("image/png"));
        c.check("given.metadata", s3.head("single").header("x-amz-meta-owner"), is("ann"));
        var get = s3.get("single", r -> r.partNumber(1));
        s3.whereOffered("reads by part", get, () -> {
            c.check("one-part.answers-206", get.status(), is(206));
            c.check("one-part.tells-how-many", get.header("x-amz-mp-parts-count"), is("1"));
        });
    }
}
