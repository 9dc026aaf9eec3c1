///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A member of ZooKeeper 3.9.3 that was away, came back and leads hands on a log with a hole: another one misses acknowledged writes for ever. In 3.9.4 none does.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN ZooKeeperHole
//DEPS ../lib/Casebook.java
//SYSTEM published
//TAGS published-bugs
//TIMEOUT 300
//LONG two releases with five nodes each, one after the other
//MEMORY_MIB 1300

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import kit.Case;
import systems.KeyValue;
import systems.kv.KvCluster;
import systems.published.Releases;

/** Source: https://issues.apache.org/jira/browse/ZOOKEEPER-4925 */
class ZooKeeperHole {
    static void main(String[] args) {
        Case.run(args, ZooKeeperHole::check);
    }

    private static final int WRITES = 10;
    private final KvCluster cluster;
    private final List<String> acknowledged = new ArrayList<>();

    private ZooKeeperHole(KvCluster cluster) {
        this.cluster = cluster;
    }

    static void check(Case c) {
        new Releases("3.9.3", "3.9.4").judge(c, run -> {
            try (var cluster = KeyValue.cluster(c)
                    .named(run.name())
                    .nodes(5)
                    .shelf("ApacheZooKeeper", "org.apache.zookeeper:zookeeper:" + run.release())
                    .start()) {
                return new ZooKeeperHole(cluster).missing();
            }
        });
    }

    /** Of members that know the same, the one with the highest id comes to lead. */
    private Optional<String> missing() {
        int leader = cluster.waitForLeader(cluster.bounds().failover());
        var followers = new TreeSet<>(cluster.others(leader));
        int longAway = followers.first();
        int next = followers.last();
        write();
        cluster.node(longAway).stop();
        write();
        cluster.node(next).stop();
        write();
        cluster.restart(next);
        cluster.kill(leader);
        cluster.waitForLeader(cluster.bounds().failover(), Set.copyOf(cluster.living()));
        cluster.restart(longAway);
        var reader = cluster.clientFrom(longAway);
        List<String> gone = acknowledged.stream()
                .filter(key -> reader.get(key).value().isEmpty())
                .toList();
        if (gone.isEmpty()) return Optional.empty();
        cluster.closeUnjudged();
        return Optional.of("node " + longAway + " misses " + gone.size() + " of " + acknowledged.size()
                + " acknowledged writes, " + gone.getFirst() + " the first");
    }

    private void write() {
        var client = cluster.client();
        for (int i = 0; i < WRITES; i++) {
            String key = cluster.key("" + acknowledged.size());
            if (client.set(key, "kept").acked()) acknowledged.add(key);
        }
    }
}
