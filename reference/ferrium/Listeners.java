package org.apache.ratis.server.impl;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.LifeCycle;

/**
 * Completes what Ratis 3.3.0 leaves undone when a listener joins a group that runs: the leader goes on to treat it as one that is being set up, and it
 * takes itself for a follower. Promoted, it would never stand for election; and it would shut down when the leader dies before. Hence the package.
 */
public final class Listeners {
    private Listeners() {}

    /** On the newcomer, as soon as its log names it as a listener, and before the leader calls {@link #settled}. */
    public static boolean settle(RaftServer.Division division) {
        var server = (RaftServerImpl) division;
        synchronized (server) {
            if (server.getRaftConf().getPeer(server.getId(), RaftPeerRole.LISTENER) == null) return false;
            if (server.getInfo().isFollower()) server.getRole().transitionRole(RaftPeerRole.LISTENER);
            endElectionTimer(server);
            return true;
        }
    }

    /**
     * At a promotion Ratis waits for the end of this timer, under the lock that the timer may be waiting for. A server
     * that is still starting would begin a new one at the leader's next message, so it is told that it runs.
     */
    private static void endElectionTimer(RaftServerImpl server) {
        try {
            var field = RaftServerImpl.class.getDeclaredField("lifeCycle");
            field.setAccessible(true);
            ((LifeCycle) field.get(server)).compareAndTransition(LifeCycle.State.STARTING, LifeCycle.State.RUNNING);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this release of Ratis keeps its state elsewhere", e);
        }
        server.getRole().shutdownFollowerState();
    }

    /** On the leader: members need no further setting up. */
    public static void settled(RaftServer.Division division) {
        var server = (RaftServerImpl) division;
        server.getRole().getLeaderState().ifPresent(leader -> leader.getLogAppenders().map(LogAppender::getFollower)
            .filter(f -> server.getRaftConf().getPeer(f.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) != null)
            .map(FollowerInfoImpl.class::cast).filter(f -> !f.isCaughtUp()).forEach(FollowerInfoImpl::catchUp));
    }

    /** On the leader, after it gave a newcomer up: with it Ratis drops every member that was still being set up. */
    public static void sendToAll(RaftServer.Division division) {
        var server = (RaftServerImpl) division;
        synchronized (server) {
            server.getRole().getLeaderState().ifPresent(leader -> {
                var served = leader.getLogAppenders().map(LogAppender::getFollowerId).toList();
                sendTo(leader, Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                    .flatMap(role -> server.getRaftConf().getAllPeers(role).stream())
                    .filter(peer -> !peer.getId().equals(server.getId()) && !served.contains(peer.getId())).toList());
            });
        }
    }

    private static void sendTo(LeaderStateImpl leader, List<RaftPeer> peers) {
        try {
            var method = LeaderStateImpl.class.getDeclaredMethod("addAndStartSenders", Collection.class);
            method.setAccessible(true);
            method.invoke(leader, peers);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this release of Ratis starts its senders in another way", e);
        }
    }
}
