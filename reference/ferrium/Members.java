package ferrium;

import com.fasterxml.jackson.databind.JsonNode;
import common.raft.Member;
import common.raft.Membership;
import common.raft.RaftException;
import java.io.IOException;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

/** Changes of the cluster's members, one after the other (docs/contracts/key-value.md#http). */
final class Members {
    private final RaftNode node;
    private final Hint hint;
    private final PeerHttp http;
    private final Store store;
    private final Defects defects;
    private final ReentrantLock changing = new ReentrantLock(true);

    Members(RaftNode node, Hint hint, PeerHttp http, Store store) {
        this.node = node;
        this.hint = hint;
        this.http = http;
        this.store = store;
        this.defects = node.defects();
    }

    /** Makes a cluster of which this node is the only voter, and therefore the leader. */
    void initialize() {
        if (node.belongs() && defects.on(Defect.SECOND_INIT_RESETS)) node.forgetAll();
        if (!node.raft().found(node.self()) && !defects.on(Defect.SECOND_INIT_ACCEPTED))
            throw new StoreFailure("Failed to initialize: the cluster is already initialized");
    }

    /** Returns when the learner has caught up. */
    void addLearner(long id, String rpcAddr, String apiAddr) {
        String name = Long.toString(id);
        guarded("Add learner failed: ", () -> {
            Member known = membership().members().get(name);
            if (known == null) add(RaftNode.member(id, raftAddress(id, apiAddr), rpcAddr, apiAddr));
            else requireSame(known, rpcAddr, apiAddr);
            if (known != null && defects.on(Defect.REJOIN_DEMOTES_VOTER)) demote(known);
            awaitLearners(Set.of(name));
        });
    }

    private void add(Member learner) {
        change(now -> now.with(learner));
        if (defects.on(Defect.LEARNER_VOTES)) change(now -> now.promoting(learner.id()));
    }

    private void demote(Member known) {
        Set<String> voters = new TreeSet<>(membership().voters());
        if (!voters.remove(known.id()) || voters.isEmpty()) return;
        change(now -> now.withVoters(voters));
        change(now -> now.with(known));
    }

    private void requireSame(Member known, String rpcAddr, String apiAddr) {
        if (defects.on(Defect.ADDRESS_CONFLICT_ACCEPTED)) return;
        if (RaftNode.rpcAddr(known).equals(rpcAddr) && RaftNode.apiAddr(known).equals(apiAddr)) return;
        throw new StoreFailure("node " + known.id() + " is a member already, at " + RaftNode.apiAddr(known));
    }

    /** The newcomer's Raft port: from its peer block, else as it says itself. It must answer in either case. */
    private String raftAddress(long id, String apiAddr) {
        JsonNode said = identify(id, apiAddr);
        return node.config().peers().stream()
                .filter(peer -> peer.id() == id && peer.raftAddr() != null)
                .map(Config.Peer::raftAddr)
                .findFirst()
                .orElse(said.path("raft_addr").asText());
    }

    private JsonNode identify(long id, String apiAddr) {
        try {
            JsonNode said = http.get(apiAddr, "/health");
            if (said.path("id").asLong() == id) return said;
            throw new StoreFailure("at " + apiAddr + " there is node " + said.path("id") + ", not " + id);
        } catch (IOException e) {
            throw new StoreFailure("node " + id + " at " + apiAddr + " does not answer: " + e.getMessage());
        }
    }

    /** Those named vote from now on; voters not named leave, learners not named stay learners. */
    void changeMembership(Collection<Long> wantedIds) {
        Set<String> ids = new TreeSet<>(wantedIds.stream().map(String::valueOf).toList());
        guarded("Change membership failed: ", () -> {
            if (defects.on(Defect.PROMOTION_IGNORED)) return;
            if (ids.isEmpty() && defects.on(Defect.LAST_VOTER_REMOVABLE)) return;
            Membership before = membership();
            if (defects.on(Defect.UNKNOWN_MEMBER_IGNORED))
                ids.retainAll(before.members().keySet());
            if (ids.isEmpty()) throw new StoreFailure("the last voter can not be removed");
            if (defects.on(Defect.REMOVED_VOTER_STAYS)) ids.addAll(before.voters());
            requireMembers(before, ids);
            if (ids.equals(before.voters()) && !before.isJoint()) return;
            awaitLearners(ids);
            change(now -> requireMembers(now, ids).withVoters(ids));
        });
    }

    private static Membership requireMembers(Membership membership, Set<String> ids) {
        for (String id : ids)
            if (!membership.members().containsKey(id)) throw new StoreFailure("node " + id + " is not a member");
        return membership;
    }

    /** Commits an empty entry first. That proves a quorum, and only a learner that runs can catch up with it. */
    private void guarded(String prefix, Runnable change) {
        if (!node.leads()) throw hint.forward().prefixed(prefix);
        changing.lock();
        try {
            store.commitEmptyEntry();
            change.run();
        } catch (StoreFailure e) {
            if (!defects.on(Defect.MEMBERSHIP_FAILURE_NOT_TOLD)) throw e.prefixed(prefix);
        } finally {
            changing.unlock();
        }
    }

    private void change(UnaryOperator<Membership> change) {
        try {
            node.raft().reconfigure(change, node.requestLimit());
        } catch (RaftException e) {
            throw hint.explain(e);
        }
    }

    /** Waits until the learners among these have all entries that are committed now. */
    private void awaitLearners(Set<String> ids) {
        long wanted = node.raft().status().applied().index();
        for (String id : ids) {
            if (membership().votes(id)) continue;
            boolean inTime =
                    node.raft().await(now -> now.hasReplicated(id, wanted) || !node.leads(), node.requestLimit());
            hint.requireLeader();
            if (inTime) continue;
            if (defects.on(Defect.PROMOTION_STOPS_SERVICE)) node.stick();
            throw new StoreFailure("node " + id + " has not caught up");
        }
    }

    private Membership membership() {
        return node.raft().status().membership();
    }
}
