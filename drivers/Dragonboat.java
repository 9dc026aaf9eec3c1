//DESCRIPTION An example store on Dragonboat: ./jbang run_all.java hunt --target dragonboat --simulate
//SOURCES nodes/ExampleStore.java nodes/WordSocket.java

import driver.Place;
import java.util.ArrayList;
import java.util.List;

/** The store is in {@code dragonboat/}. Go builds it on demand, unless {@code --binary} names a build. */
public class Dragonboat extends ExampleStore {
    @Override
    public List<String> ports() {
        return List.of("client", "peer");
    }

    /** Addresses are replicated, so only a private network can cut the links. */
    @Override
    public List<String> peerPorts() {
        return List.of();
    }

    @Override
    public List<String> command(Place node, List<Integer> members) {
        List<String> line = new ArrayList<>(List.of(
                node.program("drivers/dragonboat/go.mod"),
                "--id=" + node.id(),
                "--data=" + node.folder(),
                "--listen=" + node.at("client"),
                "--tick-ms=" + (node.isHunted() ? 25 : 100),
                "--snapshot-entries=" + node.choose("snapshot-entries", 64, 8, 10_000),
                "--compaction-overhead=" + node.choose("compaction-overhead", 32, 2, 5000),
                "--write-buffer=" + node.choose("write-buffer", 4 << 20, 64 << 10)));
        members.forEach(id -> line.add("--peer=" + id + "=" + node.member(id).at("peer")));
        return line;
    }
}
