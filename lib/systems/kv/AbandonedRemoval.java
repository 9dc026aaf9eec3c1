package systems.kv;

import hunt.AdminAction;
import java.time.Duration;
import java.util.function.IntPredicate;
import kit.verdict.KitFailure;

/**
 * Asks the leader once to remove a member, and leaves the outcome open. A retry would hide a change that a node keeps
 * in force although its log has lost it. So the member is replaced only once the others agree on the voters.
 *
 * @param awaitsAgreementWithout returns false if the others still disagree long after the heal
 */
record AbandonedRemoval(MemberReplacement replacement, IntPredicate awaitsAgreementWithout) implements AdminAction {
    /** The least time in which writes and faults meet the open change. */
    private static final Duration LEFT_OPEN = Duration.ofMillis(700);

    @Override
    public boolean takesNodeOver() {
        return true;
    }

    @Override
    public void perform(int node, int leader) throws InterruptedException {
        replacement.onBegin().run();
        try {
            replacement.requestRemoval(leader, node);
        } catch (KitFailure | InterruptedException e) {
            throw e;
        } catch (Exception e) {
            replacement.cluster().c.trail().note("the removal of node " + node + " is left open: " + e);
        }
        Thread.sleep(LEFT_OPEN);
        // otherwise the check at the end of the round reports them
        if (awaitsAgreementWithout.test(node)) replacement.perform(node, leader);
    }
}
