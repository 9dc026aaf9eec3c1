///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A new cluster on ext4 loses power after its first write, and starts again with that write.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN NewClusterLosesPower
//DEPS casebook:casebook:1.3.0
//SYSTEM key-value
//TIMEOUT 300

import static org.hamcrest.Matchers.is;
import static systems.kv.Answer.ACKED;
import static systems.kv.Answer.value;

import cluster.PowerCut;
import kit.Case;
import systems.KeyValue;

class NewClusterLosesPower {
    static void main(String[] args) { Case.run(args, NewClusterLosesPower::check); }

    static void check(Case c) {
        // also what the nodes write at their start can be lost
        c.context().bind(PowerCut.class, PowerCut.of("ext4:1:end"));
        try (var store = KeyValue.cluster(c).nodes(3).onLossyDisks().start()) {
            c.require("set.is-acknowledged", store.client().set("name", "Alice").said(), is(ACKED));
            store.waitForReady(store.ids());
            store.losePower(store.ids());
            store.restart(1, 2, 3);
            store.waitForWrite(store.bounds().quorumBack());
            c.check("get.is-still-there", store.client().get("name").said(), is(value("Alice")));
        }
    }
}
