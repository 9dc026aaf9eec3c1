package deploy;

import cluster.LossyDisks;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kit.Case;

/** The data folders of a deployment's nodes, and the lossy disks that are mounted on them. */
final class NodeFolders {
    private final Case c;
    private final Map<String, Path> byNode = new HashMap<>();
    private boolean lossy;

    NodeFolders(Case c) {
        this.c = c;
    }

    boolean areLossy() {
        return lossy;
    }

    void makeLossy(boolean wanted) {
        lossy = wanted;
    }

    synchronized Path of(String node) {
        create(List.of(node));
        return byNode.get(node);
    }

    /** One process serves all disks that are mounted together. Plain folders are created when they are first used. */
    void mountIfLossy(List<String> nodes) {
        if (lossy) create(nodes);
    }

    synchronized void create(List<String> nodes) {
        add(nodes.stream()
                .filter(node -> !byNode.containsKey(node))
                .collect(Collectors.toMap(node -> node, c.workspace()::freshDataFolder)));
    }

    synchronized void use(List<Path> folders) {
        add(folders.stream()
                .collect(Collectors.toMap(folder -> folder.getFileName().toString(), folder -> folder)));
    }

    private void add(Map<String, Path> folders) {
        byNode.putAll(folders);
        if (lossy && !folders.isEmpty()) LossyDisks.mount(c, folders);
    }
}
