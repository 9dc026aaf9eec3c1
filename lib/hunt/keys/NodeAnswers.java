package hunt.keys;

import cluster.Wait.Seen;
import history.linear.Answer;
import hunt.Round;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kit.Case;
import workload.Event;
import workload.WorkloadRunner;

/**
 * Each node of a healed cluster must answer a write and an ordinary read. A prompt error counts at a follower, which
 * may redirect its clients. A node that fails them could otherwise hide behind its peers and its local reads.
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
            var write = awaitService(node, "a write", () -> new KeyOp.Set(newKey(), "healed"));
            Key key = write.op().key();
            var read = awaitService(node, "a read", () -> abilities.get(key, false));
            if (write.ok() && !read.ok()) unread.add(key);
        }
        return unread;
    }

    Key newKey() {
        return Key.of(round, Key.Use.REGISTER, "answer" + ++keys);
    }

    <O extends KeyOp> Event<O, Answer> awaitAnswer(int node, String what, Supplier<O> request) {
        return await(node, what, request, () -> false);
    }

    /** A leader must serve the request, since it cannot redirect it to another node. */
    private <O extends KeyOp> Event<O, Answer> awaitService(int node, String what, Supplier<O> request) {
        return await(node, what, request, () -> round.isLeader(node));
    }

    private <O extends KeyOp> Event<O, Answer> await(
            int node, String what, Supplier<O> request, BooleanSupplier mustServe) {
        return round.await("node " + node + " answers " + what + " after the faults", () -> {
            Event<O, Answer> sent = runner.send(store.connector(), node, request.get());
            if (!sent.ok() && mustServe.getAsBoolean()) return Seen.notYet(sent.error() + " (it is the leader)");
            Duration took = Duration.ofNanos(sent.returnNanos() - sent.callNanos());
            if (sent.ok() || sent.rejected() || took.compareTo(prompt) < 0) return Seen.done(sent);
            return Seen.notYet(sent.error() + " (after " + prompt.toMillis()
                    + " ms, an error counts as an answer only if the driver reports it as not taken)");
        });
    }
}
