///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A read with a condition is carried out exactly when the condition holds, also where two of them contradict each other.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3ReadConditions
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 21 if-match.another-is-412 if-match.the-same-is-200 22 if-none-match.the-same-is-304 if-none-match.another-is-200 if-none-match.has-no-body 23 since.changed-* since.unchanged-* 24 true-if-match.wins-over-the-time 25 false-if-none-match.wins-over-the-time 26 *.by-head

import static org.hamcrest.Matchers.*;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import kit.Case;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import systems.s3.JudgedBucket;

class S3ReadConditions {
    static void main(String[] args) {
        Case.run(args, S3ReadConditions::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3ReadConditions(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3ReadConditions(c);
        c.step("an object is read by its ETag", run::byEtag);
        c.step("and by the time of its last change", run::byTime);
        c.step("an ETag says more than a time", run::both);
    }

    private static final String ANOTHER = "\"00000000000000000000000000000000\"";
    /** File times come from a clock that lags by up to this much. */
    private static final Duration CLOCK_TICK = Duration.ofMillis(10);

    private static final int STORE_ATTEMPTS = 10;
    private String etag;
    private Instant changed;

    /** A change at a whole second would hide a server that compares times more exactly than it reports them. */
    private void storeBetweenWholeSeconds(byte[] body) {
        for (int attempt = 0; attempt < STORE_ATTEMPTS; attempt++) {
            long second = Instant.now().minus(CLOCK_TICK).getEpochSecond();
            s3.store("a", body);
            if (Instant.now().getEpochSecond() == second) return;
        }
    }

    void byEtag() {
        storeBetweenWholeSeconds(c.bytes(100));
        etag = s3.head("a").value(h -> h.eTag());
        changed = s3.head("a").value(h -> h.lastModified());
        asked("if-match.another-is-412", 412, r -> r.ifMatch(ANOTHER), r -> r.ifMatch(ANOTHER));
        asked("if-match.the-same-is-200", 200, r -> r.ifMatch(etag), r -> r.ifMatch(etag));
        asked("if-none-match.the-same-is-304", 304, r -> r.ifNoneMatch(etag), r -> r.ifNoneMatch(etag));
        asked("if-none-match.another-is-200", 200, r -> r.ifNoneMatch(ANOTHER), r -> r.ifNoneMatch(ANOTHER));
        c.check(
                "if-none-match.has-no-body",
                s3.get("a", r -> r.ifNoneMatch(etag)).replies().getFirst().body().length,
                is(0));
    }

    private void asked(
            String id, int status, Consumer<GetObjectRequest.Builder> get, Consumer<HeadObjectRequest.Builder> head) {
        int got = s3.get("a", get).status();
        c.check(id, got, is(status));
        c.check(
                id.substring(0, id.indexOf('.')) + ".by-head",
                s3.head("a", head).status(),
                is(got)); // right or wrong, in the same way
    }

    void byTime() {
        Instant before = changed.minus(Duration.ofHours(1));
        asked("since.unchanged-is-304", 304, r -> r.ifModifiedSince(changed), r -> r.ifModifiedSince(changed));
        asked("since.changed-is-200", 200, r -> r.ifModifiedSince(before), r -> r.ifModifiedSince(before));
        asked("since.changed-is-412", 412, r -> r.ifUnmodifiedSince(before), r -> r.ifUnmodifiedSince(before));
        asked("since.unchanged-is-200", 200, r -> r.ifUnmodifiedSince(changed), r -> r.ifUnmodifiedSince(changed));
    }

    void both() {
        Instant before = changed.minus(Duration.ofHours(1));
        asked(
                "true-if-match.wins-over-the-time",
                200,
                r -> r.ifMatch(etag).ifUnmodifiedSince(before),
                r -> r.ifMatch(etag).ifUnmodifiedSince(before));
        asked(
                "false-if-none-match.wins-over-the-time",
                304,
                r -> r.ifNoneMatch(etag).ifModifiedSince(before),
                r -> r.ifNoneMatch(etag).ifModifiedSince(before));
    }
}
