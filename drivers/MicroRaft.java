//DESCRIPTION An example store on MicroRaft: ./jbang run_all.java hunt --target microraft --simulate
//DEPS io.microraft:microraft-store-sqlite:0.9
//DEPS org.slf4j:slf4j-api:2.0.18
//DEPS org.slf4j:slf4j-simple:2.0.17
//SOURCES nodes/ExampleStore.java nodes/ExampleNode.java nodes/ExampleTable.java nodes/WordSocket.java
//SOURCES nodes/MicroRaftNode.java nodes/MicroRaftSerializer.java nodes/MicroRaftTransport.java

import driver.Place;
import java.util.List;

/** The log is in the library's own SQLite store. */
public class MicroRaft extends ExampleStore {
    @Override
    public List<String> command(Place node, List<Integer> members) {
        List<String> line = jvm(node);
        line.addAll(List.of(
                "-Dorg.jooq.no-logo=true",
                "-Dorg.jooq.no-tips=true",
                "-DelectionMillis=" + (node.isHunted() ? 300 : 1000),
                "-DcommitsPerSnapshot=" + node.choose("commits-per-snapshot", 100, 10, 50_000),
                "-DbatchSize=" + node.choose("batch-size", 1000, 2),
                "-DsnapshotsFromFollowers=" + node.choose("snapshots-from-followers", "true", "false"),
                MicroRaftNode.class.getName()));
        members.forEach(id -> line.add(id + "=" + node.peer(id, "peer")));
        return line;
    }
}
