///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION All nodes of NATS JetStream 2.10.22 are killed soon after a stream was made: once they are back, the stream is gone with all that was acknowledged. In 2.10.25 it is there.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN NatsForgottenStream
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 300
//MEMORY_MIB 400

import history.Append;
import java.util.Optional;
import kit.Case;
import systems.ReplicatedLog;
import systems.log.LogCluster;
import systems.log.Topic;
import systems.published.Program;
import systems.published.Releases;

/** Sources: https://github.com/nats-io/nats-server/issues/6888, and https://github.com/nats-io/nats-server/pull/5946 for the steps. Mended in 2.10.23. */
class NatsForgottenStream {
    static void main(String[] args) {
        Case.run(args, NatsForgottenStream::check);
    }

    static void check(Case c) {
        new Releases("2.10.22", "2.10.25").of(Program.NATS).judge(c, run -> {
            try (var cluster = ReplicatedLog.cluster(c)
                    .named(run.name())
                    .nodes(3)
                    .shelf("NatsStreams", Program.NATS.of(run.release()))
                    .start()) {
                return forgotten(cluster);
            }
        });
    }

    /** A second stream can be made once the nodes agree on which ones there are. */
    private static Optional<String> forgotten(LogCluster cluster) {
        Topic topic = cluster.createTopic();
        long acknowledged = cluster.producer().write(topic, 10).stream()
                .filter(Append::acked)
                .count();
        cluster.kill(1, 2, 3);
        cluster.restart(1, 2, 3);
        cluster.createTopic();
        int left = cluster.read(topic).size();
        return left >= acknowledged
                ? Optional.empty()
                : Optional.of("of " + acknowledged + " acknowledged records " + left + " are left");
    }
}
