///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A leader of Kafka 3.6.2 that is cut off from its quorum goes on claiming to lead, beside the one that the others elected. In 3.7.2 it stops.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN KafkaTwoLeaders
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 400
//LONG a cluster for each of three tries, each of which gives an old leader ten seconds to notice
//MEMORY_MIB 1250

import history.LeaderSample;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kit.Case;
import systems.ReplicatedLog;
import systems.log.LogCluster;
import systems.published.Releases;

/** Source: https://issues.apache.org/jira/browse/KAFKA-15489. Mended in 3.7.0. */
class KafkaTwoLeaders {
    static void main(String[] args) {
        Case.run(args, KafkaTwoLeaders::check);
    }

    /** A leader is to stop after one and a half times the two seconds that a follower has patience. */
    private static final Duration TIME_TO_NOTICE = Duration.ofSeconds(10);

    private static final Duration AFTER_THAT = Duration.ofSeconds(3);

    static void check(Case c) {
        new Releases("3.6.2", "3.7.2").judge(c, run -> {
            try (var cluster = ReplicatedLog.cluster(c)
                    .named(run.name())
                    .nodes(3)
                    .links()
                    .kafka(run.release())
                    .start()) {
                return twoLeaders(cluster);
            }
        });
    }

    private static Optional<String> twoLeaders(LogCluster cluster) {
        int old = cluster.waitForConsensus(cluster.bounds().election());
        cluster.network().isolate(old);
        int elected = cluster.waitForConsensus(
                cluster.bounds().quorumBack(), cluster.others(old)); // two that compete for votes may need a while
        cluster.pass(TIME_TO_NOTICE);
        List<LeaderSample> claims = cluster.observe(AFTER_THAT).stream()
                .filter(sample -> sample.node() == old && sample.claims())
                .toList();
        return claims.isEmpty()
                ? Optional.empty()
                : Optional.of("node " + old + " is cut off and claims to lead, while " + elected + " leads the others");
    }
}
