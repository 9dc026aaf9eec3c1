package ferrium;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import common.raft.Membership;
import common.raft.Position;
import common.raft.Status;
import java.util.Collection;
import java.util.List;

/** What GET /metrics tells (docs/contracts/key-value.md#http). */
record View(RaftNode node, Hint hint) {
    ObjectNode metrics() {
        Status status = node.raft().status();
        if (node.defects().on(Defect.HINT_NAMES_FIRST_LEADER)) hint.leader();
        Long leader = status.leader().map(RaftNode::id).orElse(null);
        long term = status.term() - (node.defects().on(Defect.TERM_STARTS_AGAIN) ? node.termAtStart() : 0);
        var json = Json.object()
                .put("id", node.config().id())
                .put("state", state(status))
                .put("current_term", term);
        json.putObject("vote")
                .put("committed", leader != null)
                .putObject("leader_id")
                .put("term", term)
                .put("node_id", leader);
        json.put("last_log_index", status.lastIndex() == 0 ? null : (Long) status.lastIndex());
        put(json, "last_applied", status.applied());
        put(json, "snapshot", status.snapshot());
        put(json, "purged", status.snapshot());
        json.put("current_leader", leader).putNull("millis_since_quorum_ack");
        membership(json.putObject("membership_config"), status.membership());
        replication(json, status);
        return json.put("running_state", "Ok");
    }

    private String state(Status status) {
        if (node.defects().on(Defect.EVERY_NODE_CLAIMS) && status.term() > 0) return "Leader";
        return switch (status.role()) {
            case LEADER -> "Leader";
            case CANDIDATE -> "Candidate";
            case FOLLOWER -> "Follower";
            case LEARNER -> "Learner";
        };
    }

    private static void put(ObjectNode json, String name, Position at) {
        if (at.index() == 0) json.putNull(name);
        else
            json.putObject(name).put("index", at.index()).putObject("leader_id").put("term", at.term());
    }

    /** Two lists of voters while a change is in progress; nodes has the learners, too. */
    private static void membership(ObjectNode json, Membership membership) {
        if (membership.index() == 0) json.putNull("log_id");
        else json.putObject("log_id").put("index", membership.index());
        ObjectNode inner = json.putObject("membership");
        ArrayNode configs = inner.putArray("configs");
        for (var voters : List.of(membership.formerVoters(), membership.voters()))
            if (!voters.isEmpty()) configs.add(Json.array(numbers(voters)));
        ObjectNode nodes = inner.putObject("nodes");
        membership
                .members()
                .forEach((id, member) -> nodes.putObject(id)
                        .put("rpc_addr", RaftNode.rpcAddr(member))
                        .put("api_addr", RaftNode.apiAddr(member)));
    }

    private static void replication(ObjectNode json, Status status) {
        if (status.role() != Status.Role.LEADER) {
            json.putNull("replication");
            return;
        }
        ObjectNode replication = json.putObject("replication");
        status.followers().forEach((id, progress) -> replication.putObject(id).put("index", progress.matchIndex()));
    }

    /** Without those who are to leave by a change in progress. */
    List<Long> voters() {
        return numbers(node.raft().status().membership().voters());
    }

    List<Long> learners() {
        Membership membership = node.raft().status().membership();
        return numbers(membership.members().keySet().stream()
                .filter(id -> !membership.votes(id))
                .toList());
    }

    private static List<Long> numbers(Collection<String> ids) {
        return ids.stream().map(Long::valueOf).sorted().toList();
    }
}
