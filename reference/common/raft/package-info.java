/**
 * Raft for the reference servers, after Ongaro's dissertation, whose sections the comments name. It has pre-votes,
 * learners, joint consensus, snapshots and reads without a log entry.
 *
 * <p>The monitor of {@link common.raft.Raft} guards all state. The leader syncs its log and waits for the network
 * outside it, and a member writes its own snapshots outside it.
 */
package common.raft;
