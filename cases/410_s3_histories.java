///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION One order of all reads and writes of an object explains every answer that six clients got, with conditions and without.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Histories
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS quick core race
//CLAUSES 41 reads-and-writes.* 42 conditions.*

import static history.linear.Linearizable.linearizable;
import static kit.FailureKind.liveness;
import static org.hamcrest.Matchers.*;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import kit.Case;
import systems.s3.JudgedBucket;
import systems.s3.ObjectClients;

class S3Histories {
    static void main(String[] args) {
        Case.run(args, S3Histories::check);
    }

    private final Case c;
    private final JudgedBucket s3;

    S3Histories(Case c) {
        this.c = c;
        s3 = JudgedBucket.of(c);
    }

    private static final Duration TIME = Duration.ofSeconds(4);

    static void check(Case c) {
        var run = new S3Histories(c);
        c.step("clients put, get and delete the same objects", () -> run.judged("reads-and-writes", false));
        c.step("so they do on conditions", () -> run.judged("conditions", true));
    }

    private void judged(String kind, boolean conditions) {
        try (var clients = ObjectClients.on(c, s3, kind, conditions)) {
            LockSupport.parkNanos(TIME.toNanos());
            c.check(kind + ".are-answered", clients.answered(), liveness(greaterThan(20)));
            c.check(kind + ".are-linearizable", clients.judge(), linearizable());
        }
    }
}
