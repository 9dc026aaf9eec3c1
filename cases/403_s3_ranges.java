///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A part of an object is read by its range, whichever way the range is written, and one beyond the end is refused.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Ranges
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 16 middle.* first-byte.* 17 last.* longer-than-all.* 18 open.* beyond-the-end.* 19 outside.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.util.Arrays;
import kit.Case;
import software.amazon.awssdk.core.ResponseBytes;
import systems.s3.JudgedBucket;

class S3Ranges {
    static void main(String[] args) {
        Case.run(args, S3Ranges::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Ranges(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Ranges(c);
        c.step("a range gives exactly its bytes", run::parts);
        c.step("one that begins beyond the end is refused", run::outside);
    }

    void parts() {
        byte[] body = c.bytes(1000);
        s3.store("a", body);
        part("middle", body, "bytes=100-199", 100, 200);
        part("first-byte", body, "bytes=0-0", 0, 1);
        part("last", body, "bytes=-8", 992, 1000);
        part("longer-than-all", body, "bytes=-5000", 0, 1000);
        part("open", body, "bytes=990-", 990, 1000);
        part("beyond-the-end", body, "bytes=990-5000", 990, 1000);
    }

    /** @param to the byte after the last one */
    private void part(String kind, byte[] body, String range, int from, int to) {
        var get = s3.get("a", r -> r.range(range));
        c.check(kind + ".answers-206", get.status(), is(206));
        c.check(
                kind + ".exactly-these-bytes",
                get.value(ResponseBytes::asByteArray),
                sameBytes(Arrays.copyOfRange(body, from, to)));
        c.check(kind + ".says-which", get.header("content-range"), is("bytes " + from + "-" + (to - 1) + "/1000"));
    }

    void outside() {
        var get = s3.get("a", r -> r.range("bytes=1000-1010"));
        c.check("outside.status-and-code", get.status() + " " + get.errorCode(), is("416 InvalidRange"));
    }
}
