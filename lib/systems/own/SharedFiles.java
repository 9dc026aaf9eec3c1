package systems.own;

import cluster.Node;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.FileKinds;

/** Finds nodes that share a database by accident. They would look consistent without replicating anything. */
final class SharedFiles {
    private SharedFiles() {}

    /** Throws if two nodes write to a database in the user's folder that their commands do not name in full. */
    static void requireNone(List<Node> nodes, Path userFolder, Path dataFolder) {
        Map<Path, String> writers = new HashMap<>();
        for (Node node : nodes) {
            for (Path file : node.filesOpenForWriting()) {
                if (!FileKinds.isDatabase(file) || !file.startsWith(userFolder) || file.startsWith(dataFolder))
                    continue;
                String first = writers.computeIfAbsent(file, _ -> node.id());
                if (!first.equals(node.id()) && !isNamed(file, node))
                    throw new DriverCheck.Wrong(first + " and " + node.id() + " both write to " + file
                            + ": keep each node's data in its own folder, which is {data} or node.folder()");
            }
        }
    }

    private static boolean isNamed(Path file, Node node) {
        String database = file.toString().replaceFirst("-(wal|shm|journal)$", "");
        return Stream.of(database, file.getParent().toString())
                .anyMatch(path -> node.command().stream().anyMatch(word -> word.endsWith(path)));
    }
}
