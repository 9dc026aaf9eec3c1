///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Every operation on a key in every state that it can have answers what it did, and every node reads what follows from it, also after the leader died.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvStates
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS quick faults
//CLAUSES 1 *.reads-what-follows 2 *.answers-as-it-should 5 *.still-reads-it 7 *.is-brought-about 12 *.delete-says-whether-there-was-a-value 13 *.reads-what-follows
//TIMEOUT 240
//MEMORY_MIB 900

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ABSENT;
import static systems.kv.Answer.ACKED;
import static systems.kv.Answer.value;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kit.Case;
import systems.KeyValue;
import systems.kv.Answer;
import systems.kv.Api;
import systems.kv.Capability;
import systems.kv.KvClient;
import systems.kv.KvCluster;
import systems.kv.Request.Pair;

class KvStates {
    static void main(String[] args) {
        Case.run(args, KvStates::check);
    }

    private static final String OLD = "old";
    private static final String NEW = "new";

    /** What a key has been through before the operation. */
    private enum State {
        NEVER_WRITTEN(ABSENT),
        WRITTEN(value(OLD)),
        REPLACED(value(OLD)),
        EMPTY(value("")),
        DELETED(ABSENT),
        WRITTEN_ANEW(value(OLD));

        private final String reads;

        State(String reads) {
            this.reads = reads;
        }

        List<Answer> bring(KvClient client, String key) {
            return switch (this) {
                case NEVER_WRITTEN -> List.of();
                case WRITTEN -> List.of(client.set(key, OLD));
                case REPLACED -> List.of(client.set(key, "older"), client.set(key, OLD));
                case EMPTY -> List.of(client.set(key, ""));
                case DELETED -> List.of(client.set(key, OLD), client.delete(key));
                case WRITTEN_ANEW -> List.of(client.set(key, NEW), client.delete(key), client.set(key, OLD));
            };
        }
    }

    private enum Operation {
        READ,
        WRITE,
        WRITE_THE_SAME,
        WRITE_NOTHING,
        DELETE,
        BATCH;

        Answer on(KvClient client, String key) {
            return switch (this) {
                case READ -> client.get(key);
                case WRITE -> client.set(key, NEW);
                case WRITE_THE_SAME -> client.set(key, OLD);
                case WRITE_NOTHING -> client.set(key, "");
                case DELETE -> client.over(Api.GRPC).delete(key); // which tells more
                case BATCH -> client.batchSet(List.of(new Pair(key + "-beside", NEW), new Pair(key, NEW)));
            };
        }

        String answers(State before) {
            return this == READ ? before.reads : ACKED;
        }

        String leaves(State before) {
            return switch (this) {
                case READ -> before.reads;
                case WRITE, BATCH -> value(NEW);
                case WRITE_THE_SAME -> value(OLD);
                case WRITE_NOTHING -> value("");
                case DELETE -> ABSENT;
            };
        }
    }

    private final Case c;
    private final KvCluster cluster;
    /** What each key must read from now on, by the cell that it is for. */
    private final Map<String, String> owed = new LinkedHashMap<>();

    KvStates(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster = KeyValue.cluster(c).nodes(3).start()) {
            var run = new KvStates(c, cluster);
            for (Operation operation : Operation.values())
                if (operation != Operation.BATCH)
                    c.step(id(operation) + " in every state", () -> run.inEveryState(operation));
            cluster.step(Capability.BATCH, "batch in every state", () -> run.inEveryState(Operation.BATCH));
            cluster.step(Capability.EXISTED_FLAG, "a delete says whether there was a value", run::existed);
            c.step("the leader is killed: nothing comes back, and nothing is gone", run::crash);
        }
    }

    private static String id(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What was not acknowledged is no state to begin with. */
    private void bring(State state, String key) {
        c.require(
                id(state) + ".is-brought-about",
                state.bring(cluster.client(), key).stream().map(Answer::said).toList(),
                everyItem(is(ACKED)));
    }

    private void inEveryState(Operation operation) {
        for (State before : State.values()) {
            String cell = id(operation) + "-of-" + id(before);
            String key = cluster.key(cell);
            bring(before, key);
            Answer answer = operation.on(cluster.client(), key);
            if (!c.check(cell + ".answers-as-it-should", answer.said(), is(operation.answers(before))))
                continue; // what follows from it is open
            owed.put(cell, operation.leaves(before));
            everywhere(cell, ".reads-what-follows");
        }
    }

    void existed() {
        for (State before : State.values()) {
            String key = cluster.key("existed-" + id(before));
            bring(before, key);
            c.check(
                    id(before) + ".delete-says-whether-there-was-a-value",
                    Operation.DELETE.on(cluster.client(), key).existed(),
                    is(Optional.of(!before.reads.equals(ABSENT))));
        }
    }

    private void everywhere(String cell, String check) {
        for (int node : cluster.living())
            c.check(
                    cell + check,
                    cluster.clientFrom(node).get(cluster.key(cell)).said(),
                    is(owed.get(cell)));
    }

    void crash() {
        int leader = cluster.waitForLeader(cluster.bounds().failover());
        cluster.kill(leader);
        cluster.waitForWrite(cluster.bounds().failover());
        owed.keySet().forEach(cell -> everywhere(cell, ".still-reads-it"));
        cluster.restart(leader);
    }
}
