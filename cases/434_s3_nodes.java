///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION One of three nodes is killed, stands still or is reached by nobody: no answer is wrong, and clients are served on.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN S3Nodes
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS faults
//CLAUSES 138 *.are-linearizable resumed.* found.* 144 killed.*
//TIMEOUT 300

import static history.linear.Linearizable.linearizable;
import static org.hamcrest.Matchers.*;

import fault.CutMode;
import java.time.Duration;
import kit.Case;
import systems.s3.ObjectClients;
import systems.s3.SpreadBucket;

class S3Nodes {
    static void main(String[] args) {
        Case.run(args, S3Nodes::check);
    }

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int SOME = 200;

    static void check(Case c) {
        var spread = SpreadBucket.of(c);
        var s3 = spread.bucket();
        c.step("a node is killed, and clients are served without it", () -> {
            try (var clients = ObjectClients.on(c, s3, "killed", false)) {
                c.checkWithin(LIMIT, "all.serve", clients::answered, greaterThan(SOME));
                spread.node(2).kill();
                int before = clients.answered();
                c.checkWithin(LIMIT, "killed.others-serve-on", clients::answered, greaterThan(before + SOME));
                c.check("killed.are-linearizable", clients.judge(), linearizable());
            }
            spread.node(2).relaunch();
            spread.node(2).awaitAnswer(LIMIT);
        });
        c.step(
                "a node stands still",
                () -> ObjectClients.judgeAcross(c, s3, "paused", "resumed", spread.node(3)::pause));
        c.step(
                "a node is reached by nobody",
                () -> ObjectClients.judgeAcross(
                        c, s3, "hidden", "found", () -> spread.network().isolate(CutMode.BLACKHOLE, 2)));
    }
}
