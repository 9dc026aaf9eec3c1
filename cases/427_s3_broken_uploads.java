///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION An upload that breaks off leaves nothing behind, and the object that was there stays.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3BrokenUploads
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 135 broken.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.time.Duration;
import kit.Case;
import systems.s3.JudgedBucket;

class S3BrokenUploads {
    static void main(String[] args) {
        Case.run(args, S3BrokenUploads::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3BrokenUploads(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final Duration TIME = Duration.ofMillis(1500);

    static void check(Case c) {
        c.step("the connection ends in the middle of a body", new S3BrokenUploads(c)::half);
    }

    void half() {
        byte[] before = c.bytes(5000);
        s3.store("there", before);
        s3.signed("PUT", "there").body(c.bytes(300_000)).breakOff();
        s3.signed("PUT", "new").body(c.bytes(300_000)).breakOff();
        c.checkThroughout(TIME, "broken.creates-nothing", () -> s3.head("new").status(), is(404));
        c.check("broken.object-stays", s3.bytes("there"), sameBytes(before));
        c.check("broken.nothing-is-listed", s3.keys(""), contains("there"));
    }
}
