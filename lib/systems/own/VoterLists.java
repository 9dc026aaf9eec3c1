package systems.own;

import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import kit.Unchecked;
import kit.verdict.KitFailure;
import kit.verdict.RequestOutcome;
import systems.quorum.NodeView;

/** Asks nodes for their voters. Where only a leader can tell, its list stands for those of its followers. */
final class VoterLists {
    private final Question question;
    private final IntFunction<NodeView> views;
    private final Consumer<String> notes;
    private final AtomicBoolean hasNoted = new AtomicBoolean();
    private volatile boolean followersAnswer;

    @FunctionalInterface
    interface Question {
        Set<Integer> ask(int node) throws Exception;
    }

    VoterLists(Question question, IntFunction<NodeView> views, Consumer<String> notes) {
        this.question = question;
        this.views = views;
        this.notes = notes;
    }

    /** Empty if the node gives no list, although it should. */
    Set<Integer> of(NodeView node) {
        return Unchecked.orElse(Set.of(), RuntimeException.class, () -> ask(node));
    }

    private Set<Integer> ask(NodeView node) throws Exception {
        if (node.isLeader() || node.currentLeader().isEmpty()) return question.ask(node.nodeId());
        try {
            Set<Integer> voters = question.ask(node.nodeId());
            if (!followersAnswer && stillFollows(node)) followersAnswer = true;
            return voters;
        } catch (KitFailure | InterruptedException e) {
            throw e;
        } catch (Exception e) {
            if (followersAnswer || RequestOutcome.of(e) == RequestOutcome.TIMED_OUT) throw e;
            if (!hasNoted.getAndSet(true))
                notes.accept("a follower refuses members(), so the leader's list stands for it: " + e);
            return question.ask(node.currentLeader().getAsInt());
        }
    }

    /** The node may have won an election before it answered. */
    private boolean stillFollows(NodeView before) {
        return views.apply(before.nodeId()).currentLeader().equals(before.currentLeader());
    }
}
