package kit.cleanup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import kit.Leftovers;
import kit.Patience;
import kit.os.Sockets;

/**
 * What a case left behind when everything it opened was closed: processes, listening ports of this JVM, entries of its
 * temporary folder, and what {@link #lookFor} adds. What is found is removed, so that the next case does not meet it.
 */
public final class CaseLeftovers {
    /** Set to the temporary folder of a JVM that has one of its own, where every entry is a case's. */
    public static final String OWN_TEMPORARY = "casebook.temporary";
    private static final Map<String, Supplier<List<String>>> LOOKS = new ConcurrentHashMap<>();
    private static final Map<String, List<String>> TOLD = new ConcurrentHashMap<>();
    private static final int LOOKS_AGAIN = 10;
    private static volatile boolean isJvmTainted;
    private final Set<Integer> portsBefore = listeningPorts();
    private final boolean sharedJvm;
    private final List<ProcessHandle> fixtures;

    /** In a JVM that is shared with other tests, its ports and the processes that run already are not the case's. */
    public CaseLeftovers(boolean sharedJvm) {
        this.sharedJvm = sharedJvm;
        fixtures = sharedJvm ? Leftovers.tagged(Lifeline.get().tag()) : List.of();
    }

    /** From now on, each case of this JVM is asked for these, too, at its end; whoever looks also removes what it found. */
    public static void lookFor(String kind, Supplier<List<String>> look) { LOOKS.put(kind, look); }

    /** The case that is ending left these; whoever tells takes care that no other meets them. */
    public static void tell(String kind, List<String> found) { if (!found.isEmpty()) TOLD.put(kind, found); }

    /** For a case that was cut short. Its virtual and daemon threads cannot be found, and may go on. */
    public static void mayHaveThreads() { isJvmTainted = true; }

    /** Whether a case may have left something in this JVM for which the next one would be blamed. */
    public static boolean isJvmTainted() { return isJvmTainted; }

    /** By kind; only kinds of which something is left. @param data what the case may keep as evidence */
    public Map<String, List<String>> find(Path data) {
        Map<String, List<String>> left = new TreeMap<>();
        LOOKS.forEach((kind, look) -> left.put(kind, look.get()));
        TOLD.keySet().forEach(kind -> left.put(kind, TOLD.remove(kind)));
        left.put("process", processesExcept(fixtures));
        if (!sharedJvm) left.put("listening-port", ports());
        left.put("temporary-folder", temporary(data));
        left.values().removeIf(List::isEmpty);
        if (!left.isEmpty()) isJvmTainted = true; // whatever made these may make more
        return left;
    }

    /** Kills and lists the processes that this JVM left running. A Redis of the whole run serves later cases too. */
    public static List<String> processes() { return processesExcept(List.of()); }

    private static List<String> processesExcept(List<ProcessHandle> spared) {
        List<ProcessHandle> left = staying(() -> Leftovers.tagged(Lifeline.get().tag()).stream()
            .filter(p -> !SharedProcesses.contains(p) && !belongsTo(spared, p)).toList());
        List<String> described = left.stream().map(p -> p.pid() + " " + p.info().command().orElse("?")).toList();
        left.forEach(ProcessHandle::destroyForcibly);
        return described;
    }

    private static boolean belongsTo(List<ProcessHandle> roots, ProcessHandle process) {
        return roots.contains(process) || roots.stream().flatMap(ProcessHandle::descendants).anyMatch(process::equals);
    }

    /** Those of processes go with them; this JVM's stay, and make its next case meet a stranger. */
    private List<String> ports() {
        return staying(() -> listeningPorts().stream().filter(port -> !portsBefore.contains(port)).map(String::valueOf).toList());
    }

    /** What is just ending or closing gets a moment. */
    private static <T> List<T> staying(Supplier<List<T>> look) {
        var looks = new AtomicInteger(); // counted, not timed: one look can take long on a busy machine
        return Patience.lastWhile(left -> !left.isEmpty(), () -> looks.incrementAndGet() > LOOKS_AGAIN, look);
    }

    private static Set<Integer> listeningPorts() { return Sockets.listeningIfKnown(ProcessHandle.current().pid()); }

    private static List<String> temporary(Path data) {
        String folder = System.getProperty(OWN_TEMPORARY);
        List<String> left = new ArrayList<>();
        if (folder == null) return left;
        for (Path entry : Leftovers.entries(Path.of(folder))) {
            boolean ofWorkspace = entry.getFileName().toString().startsWith(data.getFileName().toString());
            if (SharedProcesses.contains(entry) || ofWorkspace) continue;
            left.add(entry.getFileName().toString());
            Leftovers.deleteTree(entry);
        }
        return left;
    }
}
