package deploy;

import com.google.common.collect.Maps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Unchecked;

/**
 * In a case's context, it gives each start of a local node a new file for the assertions of the Antithesis SDK. Older
 * SDKs truncate their file, so a shared one would lose what came before a restart.
 */
public final class AssertionFiles {
    private static final String VARIABLE = "ANTITHESIS_SDK_LOCAL_OUTPUT";

    private final Path folder;
    private final Map<Path, String> nodesByFile = new LinkedHashMap<>();
    private int starts;

    public AssertionFiles(Case c) {
        folder = c.workspace().freshDataFolder("assertions");
    }

    /** The variable that names a new file for this node or command. */
    public synchronized Map<String, String> forNextStart(String node) {
        Path file = folder.resolve(node + "-" + ++starts + ".jsonl");
        // the server may run as another user; the case's data folder keeps everybody else out
        Unchecked.run(() ->
                Files.setPosixFilePermissions(Files.createFile(file), PosixFilePermissions.fromString("rw-rw-rw-")));
        nodesByFile.put(file, node);
        return Map.of(VARIABLE, file.toString());
    }

    /** For a node that has no process. Most servers write nothing, and each file would be looked at again and again. */
    public synchronized void forgetEmptyFilesOf(String node) {
        nodesByFile
                .entrySet()
                .removeIf(
                        it -> it.getValue().equals(node) && it.getKey().toFile().length() == 0);
    }

    /** Deletes the files of a node that has ended, and whose assertions were read. */
    public synchronized void deleteFilesOf(String node) {
        List<Path> files = filesOf(node);
        files.forEach(file -> Unchecked.run(() -> Files.deleteIfExists(file)));
        files.forEach(nodesByFile::remove);
    }

    public synchronized List<Path> filesOf(String node) {
        return List.copyOf(Maps.filterValues(nodesByFile, node::equals).keySet());
    }

    /** The name of the node for each file so far. */
    public synchronized Map<Path, String> nodesByFile() {
        return new LinkedHashMap<>(nodesByFile);
    }
}
