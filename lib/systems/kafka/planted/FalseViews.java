package systems.kafka.planted;

import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import systems.quorum.NodeView;

/** What nodes are said to say of their leader and term. */
final class FalseViews {
    private static final int NOW_AND_THEN = 25;
    private static final Duration WANDERING = Duration.ofSeconds(12);
    private final long startNanos = System.nanoTime();
    private final Set<Defect> planted;
    private final int last;
    private final AtomicInteger views = new AtomicInteger();
    private final AtomicInteger firstTerm = new AtomicInteger(-1);
    /** What each node answered last. */
    private final Map<Integer, NodeView> answered = new ConcurrentHashMap<>();

    private final Set<Integer> returned = ConcurrentHashMap.newKeySet();
    private final Set<Integer> haveLed = ConcurrentHashMap.newKeySet();
    private volatile boolean someoneDied;

    /** @param last the id of the last node */
    FalseViews(Set<Defect> planted, int last) {
        this.planted = planted;
        this.last = last;
    }

    private boolean has(Defect d) {
        return planted.contains(d);
    }

    void returns(int id) {
        returned.add(id);
    }

    /** Whether a node that had answered did so no more. */
    boolean someoneDied() {
        return someoneDied;
    }

    NodeView instead(NodeView v) {
        NodeView before = v.answered() ? answered.put(v.nodeId(), v) : answered.get(v.nodeId());
        boolean lost = !v.answered() && before != null;
        if (lost) someoneDied = true;
        if (lost && has(Defect.DEAD_ANSWERS)) return before;
        if (!v.answered() || someoneDied && has(Defect.SILENT_IN_NEED)) return NodeView.noAnswer(v.nodeId(), v.term());
        if (has(Defect.SILENT_WITHOUT_LEADER) && v.currentLeader().isEmpty())
            return NodeView.noAnswer(v.nodeId(), v.term());
        return new NodeView(v.nodeId(), true, leader(v), term(v), v.at());
    }

    private OptionalInt leader(NodeView v) {
        if (v.isLeader()) haveLed.add(v.nodeId());
        if (has(Defect.CLAIMS_ON) && haveLed.contains(v.nodeId())) return OptionalInt.of(v.nodeId());
        if (has(Defect.RETURNED_IS_MUTE) && returned.contains(v.nodeId())) return OptionalInt.empty();
        boolean nowAndThen = views.incrementAndGet() % NOW_AND_THEN == 0;
        if (has(Defect.SECOND_CLAIMANT) && nowAndThen && v.term().isPresent()) return OptionalInt.of(v.nodeId());
        if (has(Defect.LEADER_WANDERS) && v.currentLeader().isPresent())
            return OptionalInt.of((v.currentLeader().getAsInt() - 1 + wandered()) % last + 1);
        if (has(Defect.NO_LEADER_NAMED) && v.nodeId() == last) return OptionalInt.empty();
        if (has(Defect.LEADER_MOVES) && someoneDied && v.currentLeader().isPresent())
            return OptionalInt.of(v.currentLeader().getAsInt() % last + 1);
        return v.currentLeader();
    }

    /** How often the leader has changed by itself. */
    private int wandered() {
        return (int) ((System.nanoTime() - startNanos) / WANDERING.toNanos());
    }

    private OptionalInt term(NodeView v) {
        if (v.term().isEmpty() || has(Defect.TERM_HIDDEN)) return OptionalInt.empty();
        int term = v.term().getAsInt();
        firstTerm.compareAndSet(-1, term);
        if (has(Defect.TERM_STAYS)) return OptionalInt.of(firstTerm.get());
        if (has(Defect.TERM_FORGOTTEN) && someoneDied) return OptionalInt.of(0);
        if (has(Defect.LEADER_MOVES) && someoneDied) return OptionalInt.of(term + 1);
        if (has(Defect.LEADER_WANDERS)) return OptionalInt.of(term + wandered());
        return OptionalInt.of(has(Defect.TERM_FALLS) && views.get() % NOW_AND_THEN == 1 ? term - 1 : term);
    }
}
