package systems.kv;

import cluster.Node;
import cluster.Wait;
import cluster.Wait.Seen;
import hunt.AdminAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import kit.Unchecked;

/** Removes so many members, then adds and starts them again, while a hunt goes on breaking the other nodes. */
record MemberReplacement(KvCluster cluster, LateRemovals voters, int count, Runnable onBegin) implements AdminAction {
    private static final Duration RETRY = Duration.ofMillis(100);
    /** The time in which writes and faults meet each smaller cluster. */
    private static final Duration WITH_SMALLER_QUORUM = Duration.ofMillis(700);

    @FunctionalInterface
    private interface Change {
        void make(int via, int node) throws Exception;
    }

    @Override
    public boolean takesNodeOver() {
        return true;
    }

    @Override
    public List<Integer> nodesTaken(int node) {
        return Stream.concat(Stream.of(node), cluster.others(node).stream())
                .limit(count)
                .toList();
    }

    @Override
    public void perform(int node, int leader) {
        replace(node);
    }

    void replace(int node) {
        onBegin.run();
        List<Integer> taken = nodesTaken(node);
        List<Integer> others = new ArrayList<>(cluster.ids());
        others.removeAll(taken);
        for (int id : taken) {
            remove(id, others);
            if (count > 1) Unchecked.run(() -> Thread.sleep(WITH_SMALLER_QUORUM));
        }
        taken.forEach(id -> add(id, others));
    }

    private void remove(int id, List<Integer> others) {
        repeat("node " + id + " is removed", id, others, this::requestRemoval);
        cluster.node(id).process().stopWithin(Duration.ZERO);
    }

    /** Asks once. The member may exit from then on, unless the request was certainly not taken. */
    void requestRemoval(int via, int id) throws Exception {
        Node process = cluster.node(id).process();
        process.requireAlive();
        boolean wasWanted = process.isWanted();
        process.mayExit();
        try {
            voters.remove(via, id);
        } catch (Exception e) {
            if (wasWanted && !LateRemovals.mayStillArrive(e)) process.mustRun();
            throw e;
        }
    }

    private void add(int id, List<Integer> others) {
        KvNode node = cluster.node(id);
        repeat("node " + id + " is added", id, others, (via, _) -> {
            if (voters.addsRunningMembers()) startIfDown(node);
            voters.add(via, id);
        });
        Wait.until("node " + id + " joins", cluster.bounds().joined(), RETRY, () -> {}, () -> {
            startIfDown(node);
            return Seen.when(node.isReady(), node.process().logTail());
        });
        if (!voters.isOpen(id)) node.process().mustRun();
    }

    /** A node may give up if it reaches no member. */
    private static void startIfDown(KvNode node) {
        if (node.runs()) return;
        node.process().start();
        node.process().mayExit();
    }

    private void repeat(String what, int id, List<Integer> others, Change change) {
        Wait.until(what, cluster.bounds().joined(), RETRY, () -> {}, () -> {
            Collections.rotate(others, 1);
            change.make(others.getFirst(), id);
            return Seen.done(true);
        });
    }
}
