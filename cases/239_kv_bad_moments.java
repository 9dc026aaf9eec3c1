///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Searches for the moment at which a loss of power costs a confirmed write, or the node: each fsync, rename, deletion and truncation, the rare ones first.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvBadMoments
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS durability faults power
//GATE slow
//CLAUSES 41
//TIMEOUT 3600
//LONG a search, for --minutes

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ABSENT;

import fault.BadMoments;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicIntegerArray;
import kit.Case;
import systems.KeyValue;
import systems.kv.Answer;
import systems.kv.Burst;
import systems.kv.KvClient;
import systems.kv.KvCluster;

class KvBadMoments {
    static void main(String[] args) {
        Case.run(args, KvBadMoments::check);
    }

    private static final int WRITERS = 8;
    private static final int WRITES = 60;
    private final Case c;
    private final KvCluster cluster;
    /** By writer, who has a key of his own, and counts. */
    private final AtomicIntegerArray confirmed = new AtomicIntegerArray(WRITERS);

    private KvBadMoments(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        var moments = new BadMoments(c);
        Optional<String> found = moments.search(trial -> {
            try (var cluster = KeyValue.cluster(c)
                    .named(trial.name())
                    .nodes(1)
                    .onLossyDisks()
                    .start()) {
                var run = new KvBadMoments(c, cluster);
                trial.during(() -> Burst.of(WRITERS, run::count), () -> cluster.losePower(cluster.ids()));
                run.judge();
            }
        });
        c.check("moment.none-costs-a-confirmed-write", found, is(Optional.empty()));
        c.recommend("moment.names-are-synced-by-their-folder", moments.unsynced(), is(empty()));
    }

    /** Writes until there is no answer. Each third value is deleted before the next one. */
    private Answer count(int writer) {
        KvClient client = cluster.node(1).client();
        Answer last = Answer.ok();
        for (int next = 1; next <= WRITES && last.acked(); next++) {
            if (next % 3 == 0) client.delete(key(writer));
            last = client.set(key(writer), "" + next);
            if (last.acked()) confirmed.set(writer, next);
        }
        return last;
    }

    private String key(int writer) {
        return cluster.key("counter" + writer);
    }

    private void judge() {
        try {
            cluster.restart(1);
            cluster.waitForWrite(cluster.bounds().quorumBack());
        } catch (RuntimeException e) {
            cluster.closeUnjudged(); // a node that does not start again has told enough
            throw e;
        }
        for (int writer = 0; writer < WRITERS; writer++) {
            int last = confirmed.get(writer);
            boolean mayBeDeleted = last % 3 == 2 || last == 0;
            String kept = cluster.client().get(key(writer)).value().orElse(mayBeDeleted ? "" + last : ABSENT);
            c.check("confirmed.is-there", kept, is(oneOf("" + last, "" + (last + 1))));
        }
    }
}
