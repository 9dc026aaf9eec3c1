package ferrium;

import common.raft.Member;
import common.raft.RaftException;

/** The leader that this node knows, and the refusal that names it (docs/contracts/key-value.md#http). */
final class Hint {
    private final RaftNode node;
    private final Defects defects;
    /** For a defect: the first leader that was known. */
    private volatile Member first;

    Hint(RaftNode node) {
        this.node = node;
        this.defects = node.defects();
    }

    /** Null when none is known. */
    Member leader() {
        Member leader = node.raft().status().leader().orElse(null);
        if (first == null) first = leader;
        return leader;
    }

    void requireLeader() {
        if (!node.leads()) throw forward();
    }

    StoreFailure explain(RaftException failure) {
        return failure instanceof RaftException.NotLeader ? forward() : new StoreFailure(failure.getMessage());
    }

    StoreFailure forward() {
        Member leader = named();
        if (leader == null) return new StoreFailure("has to forward request to: None, None");
        return new StoreFailure("has to forward request to: Some(" + leader.id() + "), Some(Node { rpc_addr: \""
                + RaftNode.rpcAddr(leader) + "\", api_addr: \"" + RaftNode.apiAddr(leader) + "\" })");
    }

    private Member named() {
        Member leader = leader();
        if (leader == null || defects.on(Defect.HINT_MISSING)) return null;
        if (defects.on(Defect.HINT_NAMES_FIRST_LEADER)) return first;
        if (defects.on(Defect.HINT_NAMES_SELF)) return node.self();
        if (!defects.on(Defect.HINT_ADDRESS_WRONG)) return leader;
        String nowhere = node.url().replaceAll("[0-9]+$", "1");
        return RaftNode.member(RaftNode.id(leader), leader.address(), nowhere, nowhere);
    }
}
