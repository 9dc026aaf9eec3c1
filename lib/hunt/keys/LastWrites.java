package hunt.keys;

import driver.KeyValueServer.Client;
import history.linear.Answer;
import hunt.Round;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import workload.Connector;
import workload.Event;
import workload.WorkloadRunner;

/**
 * Repeats each kind of write that has never taken effect, or whose last attempt has failed, alone on the healed cluster.
 * The history may not decide that: a write that hangs is rarely sent, and one that changes nothing may succeed.
 */
record LastWrites(Round round, WorkloadRunner runner, Connector<Client> connector, NodeAnswers answers, int node) {
    private static final int ATTEMPTS = 3;
    private static final String OLD = "old";
    private static final String NEW = "new";

    /** Returns whether it has sent any. */
    boolean run() {
        int before = runner.history().events().size();
        repeat(KeyOp.Delete.class, KeyOp.Delete.OF_VALUE, Key.Use.UNIQUE, KeyOp.Delete::new);
        repeat(KeyOp.Cas.class, KeyOp.Cas.MATCHING, Key.Use.REGISTER, key -> new KeyOp.Cas(key, OLD, NEW));
        repeat(
                KeyOp.Append.class,
                "append",
                Key.Use.REGISTER,
                key -> new KeyOp.Append(new Key(key + "-list", Key.Use.LIST), NEW));
        repeat(
                KeyOp.Batch.class,
                "batch",
                Key.Use.REGISTER,
                key -> new KeyOp.Batch(Map.of(key + "-0", NEW, key + "-1", NEW)));
        return runner.history().events().size() > before;
    }

    private <O extends KeyOp> void repeat(Class<O> type, String feature, Key.Use use, Function<Key, KeyOp> write) {
        List<Event<O, Answer>> events = runner.history().of(type);
        if (events.stream().allMatch(Event::ok)) return;
        if (round.refusals().wasServed(feature) || serves(events, feature)) {
            if (endsWithoutAnswer(events))
                answers.awaitAnswer(
                        node,
                        "the operation " + events.getFirst().op().operation(),
                        () -> write.apply(answers.newKey()));
        } else if (round.refusals().isUndecided(feature)) {
            decide(type, feature, use, write);
        }
    }

    /** Each attempt gets a new key, whose write shows that the node serves. */
    private void decide(Class<? extends KeyOp> type, String feature, Key.Use use, Function<Key, KeyOp> write) {
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            Key key = Key.of(round, use, "last" + type.getSimpleName() + attempt);
            if (!runner.send(connector, node, new KeyOp.Set(key, OLD)).ok()) return;
            Event<KeyOp, Answer> sent = runner.send(connector, node, write.apply(key));
            if (sent.ok()) return;
            if (attempt == ATTEMPTS) round.refusals().confirm(feature, sent);
        }
    }

    private static <O extends KeyOp> boolean serves(List<Event<O, Answer>> events, String feature) {
        return events.stream()
                .filter(Event::ok)
                .anyMatch(it -> it.op().servedFeatures(it.result()).contains(feature));
    }

    private static boolean endsWithoutAnswer(List<? extends Event<?, ?>> events) {
        return events.reversed().stream()
                .filter(it -> !it.rejected())
                .findFirst()
                .filter(it -> !it.ok())
                .isPresent();
    }
}
