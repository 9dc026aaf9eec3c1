///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A presigned URL is good for what it names, without keys, and for as long as it says.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Presigned
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core
//CLAUSES 107 get.* 108 put.* 109 expired.* 110 another-key.* 111 file-name.*

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.time.Duration;
import kit.Case;
import systems.s3.JudgedBucket;

class S3Presigned {
    static void main(String[] args) {
        Case.run(args, S3Presigned::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Presigned(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    static void check(Case c) {
        var run = new S3Presigned(c);
        c.step("whoever has a URL can get and put", run::used);
        c.step("it is good for nothing else, and not for ever", run::misused);
    }

    private byte[] body;

    void used() {
        body = c.bytes(500);
        s3.store("a", body);
        c.check(
                "get.whole-body",
                s3.http()
                        .get(s3.usual().presignedGet(s3.name(), s3.key("a")))
                        .send()
                        .body(),
                sameBytes(body));
        byte[] other = c.bytes(600);
        c.check(
                "put.answers-200",
                s3.http()
                        .put(s3.usual().presignedPut(s3.name(), s3.key("b")), other)
                        .send()
                        .status(),
                is(200));
        c.check("put.is-stored", s3.bytes("b"), sameBytes(other));
        String named = s3.usual()
                .presignedGet(
                        s3.name(),
                        s3.key("a"),
                        Duration.ofHours(1),
                        r -> r.responseContentDisposition("attachment; filename=\"report.pdf\""));
        c.check(
                "file-name.is-told",
                s3.http().get(named).send().header("content-disposition"),
                is("attachment; filename=\"report.pdf\""));
    }

    void misused() {
        s3.store("secret", c.bytes(10));
        String elsewhere = s3.usual().presignedGet(s3.name(), s3.key("a")).replaceFirst("/a\\?", "/secret?");
        c.check("another-key.is-403", s3.http().get(elsewhere).send().status(), is(403));
        String brief = s3.usual().presignedGet(s3.name(), s3.key("a"), Duration.ofSeconds(1), r -> {});
        c.checkWithin(
                Duration.ofSeconds(10),
                "expired.is-403",
                () -> s3.http().get(brief).send().status(),
                is(403));
    }
}
