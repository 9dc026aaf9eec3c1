///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Requests that are done or refused leave no open file, thread, memory or temporary file behind.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Leaks
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS leaks
//CLAUSES 150 equal-work.*
//TIMEOUT 420

import cluster.Leaks;
import java.util.List;
import kit.Case;
import systems.s3.JudgedBucket;

class S3Leaks {
    static void main(String[] args) {
        Case.run(args, S3Leaks::check);
    }

    static void check(Case c) {
        var s3 = JudgedBucket.alone(c);
        byte[] small = c.bytes(1000);
        s3.store("large", c.bytes(200_000));
        c.step(
                "the same requests, again and again",
                () -> Leaks.afterEqualWork(c, List.of(s3.process()), () -> {
                    s3.put("small", small);
                    s3.delete("small");
                    s3.list("", r -> r.delimiter("/"));
                    s3.head("large");
                    s3.get("large");
                    s3.get("large", r -> r.range("bytes=0-9"));
                    refused(s3, small);
                }));
    }

    private static void refused(JudgedBucket s3, byte[] body) {
        s3.get("small");
        s3.get("large", r -> r.range("bytes=300000-"));
        s3.get("large", r -> r.ifMatch("\"0\""));
        s3.put("damaged", body, r -> r.contentMD5("AAAAAAAAAAAAAAAAAAAAAA=="));
    }
}
