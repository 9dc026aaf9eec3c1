///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Who signs wrongly, late or not at all gets nothing, and is told why by the code that clients know.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Access
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 130 error.* 131 secret.* 132 stranger.* 133 nobody.* 134 late.* 143 another-owner.*

import static org.hamcrest.Matchers.*;

import http.Reply;
import java.time.Duration;
import kit.Case;
import systems.s3.JudgedBucket;

class S3Access {
    static void main(String[] args) {
        Case.run(args, S3Access::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Access(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Access(c);
        c.step("an error says what is wrong", run::error);
        c.step("a wrong signature is refused", run::signatures);
    }

    void error() {
        Reply none = s3.signed("GET", "never").send();
        c.check("error.is-xml", none.header("content-type"), containsString("xml"));
        c.check("error.has-a-code", s3.errorCode(none), is("NoSuchKey"));
        c.check("error.has-a-message", none.text(), matchesPattern("(?s).*<Message>[^<]+</Message>.*"));
    }

    void signatures() throws Exception {
        s3.store("a", c.bytes(10));
        refused(
                "secret",
                "403 SignatureDoesNotMatch",
                s3.signed("GET", "a").by(s3.accessKeyId(), "another-secret").send());
        refused(
                "stranger",
                "403 InvalidAccessKeyId",
                s3.signed("GET", "a")
                        .by("AKIANOBODYKNOWSTHIS0", "another-secret")
                        .send());
        refused(
                "nobody",
                "403 AccessDenied",
                s3.http().get("/" + s3.name() + "/" + s3.key("a")).send());
        refused(
                "late",
                "403 RequestTimeTooSkewed",
                s3.signed("GET", "a").late(Duration.ofHours(1)).send());
        Reply owned = s3.signed("GET", "a")
                .header("x-amz-expected-bucket-owner", "111122223333")
                .send();
        s3.whereOffered("owners of buckets", owned, () -> c.check("another-owner.is-403", owned.status(), is(403)));
    }

    private void refused(String kind, String how, Reply reply) {
        c.check(kind + ".is-refused", reply.status() + " " + s3.errorCode(reply), is(how));
    }
}
