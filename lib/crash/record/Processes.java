package crash.record;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import trace.Program;
import trace.ThreadFiles;
import trace.Tracee;
import trace.Tracer;

/** The processes of a recorder, or of some lossy disks. Each start has a tracer of its own. */
public final class Processes {
    private final Set<Tracer> tracers = ConcurrentHashMap.newKeySet();
    private final Set<Tracer> stopped = ConcurrentHashMap.newKeySet();

    public void add(Tracer tracer) {
        tracers.removeIf(Tracer::hasEnded);
        stopped.removeIf(Tracer::hasEnded);
        tracers.add(tracer);
    }

    boolean anyAlive() {
        return tracers.stream().anyMatch(tracer -> !tracer.hasEnded());
    }

    /** The files of each process, through its oldest live thread, which is the least likely to end meanwhile. */
    Collection<ThreadFiles> files() {
        Map<Program, ThreadFiles> found = new HashMap<>();
        List<Tracee> threads =
                tracers.stream().flatMap(tracer -> tracer.threads().stream()).toList();
        for (Tracee thread : threads)
            if (!found.containsKey(thread.program()) && thread.files().isAccessible())
                found.put(thread.program(), thread.files());
        return found.values();
    }

    void stop() {
        stopped.addAll(tracers);
        stopped.forEach(Tracer::pauseAll);
    }

    boolean isStopped(Tracer tracer) {
        return stopped.contains(tracer);
    }

    void kill() {
        tracers.forEach(Tracer::killAll);
    }

    void awaitEnd() {
        tracers.forEach(Tracer::awaitEnd);
    }
}
