//DESCRIPTION An example store on SOFAJRaft: ./jbang run_all.java hunt --target sofa-jraft --simulate
//DEPS com.alipay.sofa:jraft-core:1.4.1
//DEPS org.slf4j:slf4j-api:2.0.18
//DEPS org.slf4j:slf4j-simple:2.0.17
//SOURCES nodes/ExampleStore.java nodes/ExampleNode.java nodes/ExampleTable.java nodes/WordSocket.java
//SOURCES nodes/SofaJRaftNode.java nodes/SofaJRaftMachine.java

import driver.Place;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.util.Environment;

/** The log, the snapshots and the transport are the library's defaults. */
public class SofaJRaft extends ExampleStore.WithMemberChanges {
    @Override
    public List<String> ports() {
        return List.of("client", "peer");
    }

    /** An address identifies a member, so only a private network can cut the links. */
    @Override
    public List<String> peerPorts() {
        return List.of();
    }

    @Override
    public boolean addsRunningMembers() {
        return true;
    }

    @Override
    public List<String> command(Place node, List<Integer> members) throws IOException {
        List<String> line = jvm(node);
        line.addAll(List.of(
                "-Djava.library.path=" + unpackRocksDb(node),
                "-Dsofa.middleware.log.disable=true", // the transport would log to the home folder
                "-DelectionMillis=" + (node.isHunted() ? 500 : 1000),
                "-DsnapshotSeconds=" + node.choose("snapshot-seconds", 3, 1, 3600),
                "-DmaxEntries=" + node.choose("max-entries", 1024, 2),
                "-Dpipeline=" + node.choose("pipeline", "true", "false"),
                SofaJRaftNode.class.getName()));
        members.forEach(id -> line.add(id + "=" + node.member(id).at("peer")));
        return line;
    }

    /** Returns the native library's folder. Otherwise each start would unpack a copy, and each kill leave it behind. */
    private static synchronized Path unpackRocksDb(Place node) throws IOException {
        String name = Environment.getJniLibraryFileName("rocksdb");
        Path folder = Files.createDirectories(node.folder().resolveSibling("native"));
        if (Files.exists(folder.resolve(name))) return folder;
        try (InputStream library = Environment.class.getResourceAsStream("/" + name)) {
            Files.copy(library, folder.resolve(name));
        }
        return folder;
    }
}
