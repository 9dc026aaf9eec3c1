///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Sets, gets and deletes at every node leave no open file, thread, memory or temporary file behind.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvLeaks
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS leaks
//CLAUSES 45 equal-work.*
//TIMEOUT 420
//MEMORY_MIB 900

import kit.Case;
import systems.KeyValue;
import systems.kv.Api;
import systems.kv.KvClient;
import systems.kv.KvCluster;

class KvLeaks {
    static void main(String[] args) {
        Case.run(args, KvLeaks::check);
    }

    static void check(Case c) {
        try (var cluster = KeyValue.cluster(c).nodes(3).anyTopology().start()) {
            cluster.client().set("large", "x".repeat(100_000));
            c.step(
                    "the same requests, again and again",
                    () -> cluster.judgeLeaks(() -> {
                        for (int node : cluster.ids()) for (Api api : cluster.apis()) turn(cluster, node, api);
                    }));
        }
    }

    /** Only reads are large: a store may keep old values and its log in memory. */
    private static void turn(KvCluster cluster, int node, Api api) {
        KvClient client = cluster.clientFrom(node).over(api);
        client.get("large");
        client.set("small", "by " + client);
        client.delete("small");
        client.get("small");
        client.delete("never-set");
    }
}
