package hunt.keys;

import cluster.Wait.Seen;
import history.linear.Answer;
import hunt.Round;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import kit.Case;
import workload.Event;
import workload.WorkloadRunner;

/**
 * Each node of a healed cluster must answer a write and an ordinary read. Any prompt error counts, since a follower
 * may redirect its clients, but the leader must then serve both. A node that fails them could otherwise hide behind
 * its peers and its local reads.
 */
final class NodeAnswers {
    private final Round round;
    private final WorkloadRunner runner;
    private final KeyAccess store;
    private final Abilities abilities;
    /** Half of the timeout, since a driver's own may end a request before the runner's does. */
    private final Duration prompt;

    private int keys;

    NodeAnswers(Case c, Round round, WorkloadRunner runner, KeyAccess store, Abilities abilities) {
        this.round = round;
        this.runner = runner;
        this.store = store;
        this.abilities = abilities;
        prompt = c.options().requestTimeout(KeyAccess.TIMEOUT).dividedBy(2);
    }

    /** Returns the keys whose writes were acknowledged, but not read. */
    List<Key> await(List<Integer> nodes) {
        List<Key> unread = new ArrayList<>();
        for (int node : nodes) {
            if (round.damagedNodes().contains(node)) continue;
            var write = awaitAnswer(node, "a write", () -> new KeyOp.Set(newKey(), "healed"));
            Key key = write.op().key();
            var read = awaitAnswer(node, "a read", () -> abilities.get(key, false));
            if (write.ok() && !read.ok()) unread.add(key);
        }
        if (!round.hasLeader()) return unread;
        Optional<Key> written =
                awaitLeader("a write", () -> new KeyOp.Set(newKey(), "healed")).map(KeyOp.Set::key);
        if (written.isEmpty()) return unread;
        var read = awaitLeader("a read", () -> abilities.get(written.get(), false));
        if (read.isEmpty()) unread.add(written.get());
        return unread;
    }

    /** Each attempt goes to the leader of that moment. Empty if none is known, or if it is damaged. */
    private <O extends KeyOp> Optional<O> awaitLeader(String what, Supplier<O> request) {
        Optional<O> served = round.await("the leader serves " + what + " after the faults", () -> {
            Optional<Integer> leader =
                    round.findLeader().filter(node -> !round.damagedNodes().contains(node));
            if (leader.isEmpty()) return Seen.done(Optional.empty());
            Event<O, Answer> sent = runner.send(store.connector(), leader.get(), request.get());
            if (sent.ok()) return Seen.done(Optional.of(sent.op()));
            return Seen.notYet("node " + leader.get() + ": " + sent.error());
        });
        round.checked("answers of the leader", served.isPresent() ? 1 : 0);
        return served;
    }

    Key newKey() {
        return Key.of(round, Key.Use.REGISTER, "answer" + ++keys);
    }

    <O extends KeyOp> Event<O, Answer> awaitAnswer(int node, String what, Supplier<O> request) {
        return round.await("node " + node + " answers " + what + " after the faults", () -> {
            Event<O, Answer> sent = runner.send(store.connector(), node, request.get());
            Duration took = Duration.ofNanos(sent.returnNanos() - sent.callNanos());
            if (sent.ok() || sent.rejected() || took.compareTo(prompt) < 0) return Seen.done(sent);
            return Seen.notYet(sent.error() + " (after " + prompt.toMillis()
                    + " ms, an error counts as an answer only if the driver reports it as not taken)");
        });
    }
}
