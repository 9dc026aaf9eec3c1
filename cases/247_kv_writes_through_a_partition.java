///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Clients write at every node while the leader, or a node of a sharded store, is cut off: no acknowledged write is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvWritesThroughAPartition
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS partition links faults durability
//CLAUSES 4 partition.loses-no-acked-write
//TIMEOUT 420
//MEMORY_MIB 900

import kit.Case;
import systems.KeyValue;
import systems.kv.PartitionedWrites;

class KvWritesThroughAPartition {
    static void main(String[] args) {
        Case.run(args, KvWritesThroughAPartition::check);
    }

    static void check(Case c) {
        try (var cluster = KeyValue.cluster(c).anyTopology().links().start()) {
            PartitionedWrites.judge(c, cluster);
        }
    }
}
