//DESCRIPTION An example store on hashicorp/raft: ./jbang run_all.java hunt --target hashicorp-raft --simulate
//SOURCES nodes/ExampleStore.java nodes/WordSocket.java

import driver.Place;
import java.util.ArrayList;
import java.util.List;

/** The store is in {@code hashicorp-raft/}. Go builds it on demand, unless {@code --binary} names a build. */
public class HashicorpRaft extends ExampleStore.WithMemberChanges {
    @Override
    public List<String> command(Place node, List<Integer> members) {
        List<String> line = new ArrayList<>(List.of(
                node.program("drivers/hashicorp-raft/go.mod"),
                "--id=" + node.id(),
                "--data=" + node.folder(),
                "--listen=" + node.at("client"),
                "--bootstrap=" + (node.id() == members.getFirst()),
                "--election-timeout=" + (node.isHunted() ? "200ms" : "1s"),
                "--snapshot-threshold=" + node.choose("snapshot-threshold", 64, 8, 8192),
                "--trailing-logs=" + node.choose("trailing-logs", 32, 2, 10_240),
                "--max-append-entries=" + node.choose("max-append-entries", 64, 2),
                "--pre-vote=" + node.choose("pre-vote", "true", "false")));
        if (node.choose("reads", "log", "verify-leader").equals("verify-leader")) line.add("--verify-reads");
        members.forEach(id -> line.add("--peer=" + id + "=" + node.peer(id, "peer")));
        return line;
    }
}
