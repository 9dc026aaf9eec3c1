package org.apache.ratis.server.impl;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageImpl;

/**
 * The members that a restarted node falls back on. When a snapshot arrives, Ratis 3.3.0 drops its configuration before
 * it takes the leader's. A node without an older one is no member meanwhile, and an election time-out shuts it down.
 */
public final class Fallback {
    private Fallback() {}

    /** Adds the committed members without an index: they stand before the log, where nothing drops them. */
    public static void keep(RaftServer.Division division) {
        var stored = ((RaftStorageImpl) division.getRaftStorage()).readRaftConfiguration();
        if (stored == null) return;
        ((RaftServerImpl) division)
                .getState()
                .setRaftConf(RaftConfigurationImpl.newBuilder()
                        .setConf(stored.getCurrentPeers(), stored.getCurrentPeers(RaftPeerRole.LISTENER))
                        .build());
    }
}
