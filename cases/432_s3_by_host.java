///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A bucket can be named by the host of a request, as SDKs do unless they are told otherwise.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3ByHost
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick
//CLAUSES 119 *.by-host

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import kit.Case;
import systems.s3.JudgedBucket;

class S3ByHost {
    static void main(String[] args) {
        Case.run(args, S3ByHost::check);
    }

    static void check(Case c) {
        var s3 = JudgedBucket.of(c);
        byte[] body = c.bytes(500);
        s3.store("a/b c", body);
        s3.requireOffered(
                "buckets that are named by the host", s3.byHost("GET", "a/b c").send(), "NoSuchBucket");
        c.step("the same bucket answers by both names", () -> {
            c.check("get.by-host", s3.byHost("GET", "a/b c").send().body(), sameBytes(body));
            byte[] other = c.bytes(600);
            s3.byHost("PUT", "d").body(other).send();
            c.check("put.by-host", s3.bytes("d"), sameBytes(other));
            c.check(
                    "list.by-host",
                    s3.byHost("GET", "").query("list-type=2").send().text(),
                    containsString("a/b c</Key>"));
            s3.byHost("DELETE", "d").send();
            c.check("delete.by-host", s3.get("d").status(), is(404));
        });
    }
}
