package common.raft;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** One attempt to collect the votes, or the pre-votes, of a quorum. */
final class Election {
    private final Raft<?> raft;
    private final Request.Vote request;
    private final Membership membership;
    private final Runnable onWon;
    private final Set<String> granted = new HashSet<>();
    private boolean ended;

    Election(Raft<?> raft, Request.Vote request, Runnable onWon) {
        this.raft = raft;
        this.request = request;
        this.onWon = onWon;
        membership = raft.log().membership();
    }

    void start() {
        for (Member member : membership.members().values())
            if (membership.votes(member.id()) && !member.id().equals(raft.id()))
                raft.thread("vote").start(() -> ask(member));
        count(raft.id());
    }

    boolean isPreVote() {
        return request.isPreVote();
    }

    void end() {
        ended = true;
    }

    private void ask(Member voter) {
        Reply reply;
        try {
            reply = raft.transport().send(voter, request);
        } catch (IOException e) {
            return; // the next election asks again
        }
        synchronized (raft) {
            if (ended) return;
            if (reply.accepted()) count(voter.id());
            else if (reply.term() > raft.log().term()) raft.becomeFollower(reply.term());
        }
    }

    private void count(String voter) {
        granted.add(voter);
        if (membership.reachedByQuorum(id -> granted.contains(id) ? 1 : 0) == 1) onWon.run();
    }
}
