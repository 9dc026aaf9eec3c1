///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Keys are set, read and deleted in any order, with each pair of sizes, states and nodes, while nodes are killed and started, as a small model says.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvRandomRequests
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS faults random
//CLAUSES 1 get.is-right 2 get.is-right 3 get.is-right 5 get.is-right 13 get.is-right 15 get.is-right
//TIMEOUT 300
//MEMORY_MIB 900

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ABSENT;
import static systems.kv.Answer.value;

import kit.Case;
import systems.KeyValue;
import systems.kv.Answer;
import systems.kv.KvClient;
import systems.kv.KvCluster;
import systems.schedule.Owed;
import systems.schedule.RandomRun;
import systems.schedule.RandomRuns;
import systems.schedule.Standing;
import systems.schedule.Step.Ask;
import systems.schedule.Vocabulary;

/** One client at a time; what several do at once is judged by the history of each case. */
class KvRandomRequests {
    static void main(String[] args) {
        Case.run(args, KvRandomRequests::check);
    }

    private static Vocabulary words(int nodes) {
        return new Vocabulary(nodes, 30)
                .writes("small", "set", "size=0,1,100")
                .writes("large", "set", "size=65536,1000000")
                .deletes("delete")
                .reads("get");
    }

    private final Case c;
    private final KvCluster cluster;
    private final String folder;
    private final Owed owed = new Owed();
    /** Gives each write another letter, so that a lost one shows also over a value of the same size. */
    private int sets;

    KvRandomRequests(Case c, KvCluster cluster, RandomRun run) {
        this.c = c;
        this.cluster = cluster;
        folder = run.name() + "-";
    }

    static void check(Case c) {
        try (var cluster = KeyValue.cluster(c).nodes(3).orOneNode().start()) {
            new RandomRuns(c, words(cluster.ids().size()), 1).each(run -> {
                var judge = new KvRandomRequests(c, cluster, run);
                run.follow(cluster, judge::asked);
                cluster.restart(
                        cluster.others(cluster.living().toArray(Integer[]::new)).toArray(Integer[]::new));
                cluster.waitForReady(cluster.ids());
                for (int node : cluster.ids()) judge.all(node);
            });
        }
    }

    /** Without a quorum nothing is owed, which 208 judges: the next request waits for one. */
    private void asked(Ask ask, Standing now) {
        if (now.serving().isEmpty()) return;
        cluster.waitForWrite(cluster.bounds().quorumBack());
        String key = cluster.key(folder + ask.option("key"));
        KvClient client = cluster.clientFrom(ask.number("node"));
        switch (ask.operation()) {
            case "set" -> {
                String text = ("" + (char) ('a' + sets++ % 26)).repeat(ask.number("size"));
                written(key, value(text), client.set(key, text));
            }
            case "delete" -> written(key, ABSENT, client.delete(key));
            default -> {}
        }
        read(key, client);
    }

    private void written(String key, String value, Answer answer) {
        if (answer.acked()) owed.has(key, value.equals(ABSENT) ? Owed.NOTHING : value);
        else owed.mayHave(key, value.equals(ABSENT) ? Owed.NOTHING : value);
    }

    private void read(String key, KvClient client) {
        String said = client.get(key).said();
        c.check("get.is-right", said.equals(ABSENT) ? Owed.NOTHING : said, is(in(owed.of(key))));
    }

    private void all(int node) {
        owed.listed("", "", "").forEach(key -> read(key, cluster.clientFrom(node)));
    }
}
