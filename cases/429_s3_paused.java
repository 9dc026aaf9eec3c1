///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION While a server stands still or is cut off nobody gets a wrong answer, and afterwards it serves on.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Paused
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS faults
//CLAUSES 138 *.are-linearizable resumed.* mended.*
//TIMEOUT 240

import fault.CutMode;
import fault.Pause;
import kit.Case;
import systems.s3.JudgedBucket;
import systems.s3.LinkedBucket;
import systems.s3.ObjectClients;

class S3Paused {
    static void main(String[] args) {
        Case.run(args, S3Paused::check);
    }

    static void check(Case c) {
        var s3 = JudgedBucket.alone(c);
        c.step(
                "the server stands still, and goes on",
                () -> ObjectClients.judgeAcross(
                        c, s3, "paused", "resumed", () -> new Pause(s3.process(), s3::answers).in(c)));
        var linked = LinkedBucket.of(c, s3);
        c.step(
                "it is cut off from its clients, and found again",
                () -> ObjectClients.judgeAcross(
                        c,
                        linked.bucket(),
                        "cut-off",
                        "mended",
                        () -> linked.network().isolate(CutMode.BLACKHOLE, 1)));
    }
}
