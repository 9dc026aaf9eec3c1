///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A backup that etcd 3.4 restored has its dead members back on 3.6.8, by way of 3.5.23; not by 3.5.33.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN EtcdZombieMembers
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 400
//MEMORY_MIB 600

import static java.nio.charset.StandardCharsets.UTF_8;

import cluster.Node;
import cluster.Wait;
import cluster.Wait.Seen;
import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.Case;
import systems.KeyValue;
import systems.kv.KvNode;
import systems.published.Program;
import systems.published.Releases;

/** Source: https://github.com/etcd-io/etcd/issues/20967. 3.6 reads its members from a store that 3.4 left as it was. */
class EtcdZombieMembers {
    static void main(String[] args) {
        Case.run(args, EtcdZombieMembers::check);
    }

    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** Enough for a snapshot: 3.6 cannot replay the entries that 3.4 wrote. */
    private static final int WRITES = 600;

    static void check(Case c) {
        Path oldest = Program.ETCD.of("3.4.16");
        Path newest = Program.ETCD.of("3.6.8");
        Releases between = new Releases("3.5.23", "3.5.33").of(Program.ETCD);
        Path backup = backupOfThree(c, oldest);
        between.judge(c, run -> {
            var cluster = KeyValue.cluster(c)
                    .named(run.name())
                    .nodes(1)
                    .etcd(oldest)
                    .restoredFrom(backup)
                    .start();
            try {
                KvNode node = cluster.node(1);
                start(node, Program.ETCD.of(run.release()));
                Wait.until(
                        "the cluster is of version 3.5",
                        LIMIT,
                        node.process(),
                        () -> Seen.when(
                                node.raw()
                                        .get("/version")
                                        .send()
                                        .text("etcdcluster")
                                        .startsWith("3.5"),
                                "it is older"));
                for (int i = 0; i < WRITES; i++) node.client().set("count", "" + i);
                start(node, newest);
                return zombies(node);
            } finally {
                cluster.closeUnjudged();
            }
        });
    }

    private static Path backupOfThree(Case c, Path etcd) {
        try (var old = KeyValue.cluster(c).named("old").nodes(3).etcd(etcd).start()) {
            return old.node(1).backup();
        }
    }

    private static void start(KvNode node, Path release) {
        node.stop();
        Node process = node.process();
        List<String> line = new ArrayList<>(process.command());
        line.set(0, release.toString());
        process.becomes(line);
        node.restart();
    }

    private static Optional<String> zombies(KvNode node) {
        JsonNode list = node.raw()
                .post("/v3/cluster/member/list", "{}".getBytes(UTF_8))
                .send()
                .json();
        int members = list.path("members").size();
        return members == 1
                ? Optional.empty()
                : Optional.of("a cluster of one node lists " + members + " members: " + list.findValuesAsText("name"));
    }
}
