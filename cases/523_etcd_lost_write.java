///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A single node of etcd 3.5.1 acknowledges writes that are gone once it lost power and was started again. 3.5.5 keeps them.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN EtcdLostWrite
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 1200
//MEMORY_MIB 500

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import kit.Case;
import systems.KeyValue;
import systems.kv.Answer;
import systems.kv.Burst;
import systems.kv.KvCluster;
import systems.published.Program;
import systems.published.Releases;

/** Source: https://github.com/etcd-io/etcd/issues/14370. An entry is applied, and told, while it is still being written. */
class EtcdLostWrite {
    static void main(String[] args) {
        Case.run(args, EtcdLostWrite::check);
    }

    private static final int TRIES = 3;
    private static final int LOSSES = 5;
    private static final int WRITERS = 16;
    private static final int MOST_WRITES = 200;
    private final KvCluster cluster;
    /** By writer, who has a key of his own, and counts. */
    private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(WRITERS);

    private EtcdLostWrite(KvCluster cluster) {
        this.cluster = cluster;
    }

    static void check(Case c) {
        new Releases("3.5.1", "3.5.5").of(Program.ETCD).judge(c, TRIES, run -> {
            try (var cluster = KeyValue.cluster(c)
                    .named(run.name())
                    .nodes(1)
                    .onLossyDisks()
                    .etcd(Program.ETCD.of(run.release()))
                    .start()) {
                return new EtcdLostWrite(cluster).lost(c);
            }
        });
    }

    private Optional<String> lost(Case c) {
        for (int loss = 1; loss <= LOSSES; loss++) {
            var left = new AtomicInteger(c.random().nextInt(WRITERS, MOST_WRITES));
            Burst.of(WRITERS, writer -> count(writer, left));
            cluster.restart(1);
            for (int writer = 0; writer < WRITERS; writer++) {
                int kept = Integer.parseInt(
                        cluster.client().get("" + writer).value().orElse("0"));
                if (kept < acknowledged.get(writer))
                    return Optional.of("after power loss " + loss + " a key has " + kept + ", though "
                            + acknowledged.get(writer) + " was acknowledged");
            }
        }
        return Optional.empty();
    }

    /** Writes until the server is gone. Whoever gets the last acknowledgement takes its power at once. */
    private Answer count(int writer, AtomicInteger left) {
        var client = cluster.node(1).client();
        for (int next = acknowledged.get(writer) + 1; ; next++) {
            Answer answer = client.set("" + writer, "" + next);
            if (!answer.acked()) return answer;
            acknowledged.set(writer, next);
            if (left.decrementAndGet() == 0) cluster.node(1).losePower();
        }
    }
}
