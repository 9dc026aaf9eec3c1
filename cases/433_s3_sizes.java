///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION An object of 5 GiB, an upload of 10,000 parts and a hundred thousand keys are kept and listed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Sizes
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS load
//GATE slow
//CLAUSES 139 large.* 88 parts.* 145 keys.*
//TIMEOUT 3600

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.util.stream.IntStream;
import kit.Case;
import kit.Skipped;
import kit.Together;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import systems.s3.JudgedBucket;
import systems.s3.LargeBody;
import systems.s3.PartedUpload;

class S3Sizes {
    static void main(String[] args) {
        Case.run(args, S3Sizes::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Sizes(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final long LARGE = 5L << 30;
    private static final int PIECE = 32; // blocks, which is what a case can hold in memory
    private static final int PARTS = 10_000;
    private static final int KEYS = 100_000;
    private static final int CLIENTS = 8;

    static void check(Case c) {
        var run = new S3Sizes(c);
        c.step("an upload has ten thousand parts", run::parts);
        c.step("a bucket has a hundred thousand keys", run::keys);
        c.step("an object has 5 GiB", run::large);
    }

    void parts() {
        var upload = PartedUpload.begin(s3, "parts");
        Together.share(CLIENTS, PARTS, i -> upload.tinyPart(i + 1));
        c.check(
                "parts.are-listed",
                upload.listed(),
                is(IntStream.rangeClosed(1, PARTS).boxed().toList()));
        upload.abort();
    }

    void keys() {
        Together.share(CLIENTS, KEYS, i -> s3.store("k/" + (KEYS + i), new byte[] {1}));
        c.check(
                "keys.are-listed",
                s3.keys("k/"),
                is(IntStream.range(KEYS, 2 * KEYS).mapToObj(i -> "k/" + i).toList()));
    }

    void large() {
        if (s3.isShortOf(2 * LARGE)) throw new Skipped("an object of 5 GiB needs 10 GiB of disk");
        var body = new LargeBody(c.bytes(LargeBody.BLOCK), LARGE);
        c.check(
                "large.is-taken",
                s3.ask(s -> s.putObject(
                                r -> r.bucket(s3.name()).key(s3.key("large")),
                                RequestBody.fromContentProvider(body::stream, LARGE, "application/octet-stream")))
                        .status(),
                is(200));
        c.check("large.has-its-length", s3.head("large").value(HeadObjectResponse::contentLength), is(LARGE));
        for (long block = 0; block < LARGE / LargeBody.BLOCK; block += PIECE) {
            long from = block * LargeBody.BLOCK;
            c.check(
                    "large.same-bytes",
                    s3.get("large", r -> r.range("bytes=" + from + "-" + (from + (long) PIECE * LargeBody.BLOCK - 1)))
                            .value(ResponseBytes::asByteArray),
                    sameBytes(body.blocks(block, PIECE)));
        }
        s3.delete("large");
    }
}
