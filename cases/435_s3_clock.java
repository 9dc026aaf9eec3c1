///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The server's clock is 20 minutes wrong, or is set back: programs get through, and the last upload counts, not the one with the latest time.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Clock
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS faults clock
//CLAUSES 148 apart.* 149 set-back.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import cluster.NodeClock;
import cluster.Wait;
import cluster.Wait.Seen;
import fault.Injected;
import fault.WrongClock;
import java.time.Duration;
import java.util.List;
import kit.Case;
import software.amazon.awssdk.core.SdkGlobalTime;
import systems.s3.JudgedBucket;

class S3Clock {
    static void main(String[] args) {
        Case.run(args, S3Clock::check);
    }

    private static final Duration OFF = Duration.ofMinutes(20);
    /** Amazon allows 15 minutes: no request is refused, and the order of writes is judged by itself. */
    private static final Duration TOLERATED = Duration.ofMinutes(10);

    private static final Duration DATE_LIMIT = Duration.ofSeconds(10);
    private final Case c;
    private final JudgedBucket s3;
    private final byte[] newer;

    private S3Clock(Case c) {
        this.c = c;
        s3 = JudgedBucket.alone(c);
        newer = c.bytes(600);
    }

    static void check(Case c) {
        NodeClock.requireSupport();
        c.closeAtEnd(() -> SdkGlobalTime.setGlobalTimeOffset(0)); // else later cases of this JVM inherit the skew
        var run = new S3Clock(c);
        c.step("the server's clock is set back, and what it has is replaced", run::setBack);
        c.step("it is 20 minutes ahead of its clients", () -> run.apart(OFF));
        c.step("it is 20 minutes behind them", () -> run.apart(OFF.negated()));
    }

    private Injected clock(Duration ahead) {
        return new WrongClock(s3.process(), ahead, 0, s3::answers).in(c);
    }

    private String date() {
        return s3.signed("HEAD", "replaced").send().header("date");
    }

    /** The SDK sets its clock by the Date of a refusal, and servers on fasthttp renew that only once a second. */
    private void awaitNewDate() {
        String before = date();
        Wait.until(
                "the server's Date moves on",
                DATE_LIMIT,
                s3.process(),
                () -> before.isEmpty() || !date().equals(before) ? Seen.done(true) : Seen.notYet(before));
    }

    void apart(Duration ahead) {
        try (var wrong = clock(ahead)) {
            awaitNewDate();
            byte[] body = c.bytes(500);
            c.check("apart.upload-gets-through", s3.put("apart", body).thrown(), is(""));
            c.check("apart.whole-body", s3.bytes("apart"), sameBytes(body));
        }
    }

    void setBack() {
        try (var ahead = clock(TOLERATED)) {
            for (String key : List.of("replaced", "deleted")) s3.store(key, c.bytes(500));
        }
        c.check("set-back.upload-gets-through", s3.put("replaced", newer).thrown(), is(""));
        c.check("set-back.deletion-gets-through", s3.delete("deleted").thrown(), is(""));
        c.check("set-back.last-upload-counts", s3.bytes("replaced"), sameBytes(newer));
        c.check("set-back.deleted-stays-deleted", s3.get("deleted").status(), is(404));
        c.check("set-back.list-has-what-is-there", s3.keys(""), contains("replaced"));
    }
}
