package cluster;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;

/**
 * Notices programs that a node starts and that end again. A forked child inherits the node's clock, but exec gives
 * it that of the machine, and {@link NodeClock} needs up to half a second to find it.
 */
public final class ShortLivedPrograms {
    private static final long FORKED_WITHOUT_EXEC = 0x40;
    private static final long MIN_PAUSE_NANOS = 1_000_000;
    private static final long MAX_PAUSE_NANOS = 100_000_000;
    /** Sampling takes about a twentieth of a core. */
    private static final int PAUSE_FACTOR = 20;

    private final Optional<ProcessHandle> server;
    private final Map<ProcessHandle, Stat> atStart = new HashMap<>();
    private final Map<ProcessHandle, Stat> started = new HashMap<>();
    private final Thread sampler;
    private volatile boolean stopped;
    private boolean forks;
    private boolean childEnded;
    private boolean programEnded;

    /** The page faults of ended children are added to their parent, which reveals a child that no sample saw. */
    private record Stat(boolean forkedOnly, long faultsOfEndedChildren) {}

    /** Starts to watch the node's server process and its descendants, until that process ends. */
    public ShortLivedPrograms(Node node) {
        server = ProcessHandle.of(node.pid());
        family().forEach(process -> stat(process).ifPresent(stat -> atStart.put(process, stat)));
        forks = atStart.entrySet().stream()
                .anyMatch(entry -> entry.getValue().forkedOnly && !server.equals(Optional.of(entry.getKey())));
        sampler = Thread.ofPlatform().daemon().name("programs-of-" + node).start(this::run);
    }

    /** Ends the watch. An unseen child counts as a program, unless the server was seen to work by plain forks. */
    public boolean stop() {
        stopped = true;
        LockSupport.unpark(sampler);
        Unchecked.await(sampler::join);
        return programEnded || (childEnded && !forks);
    }

    private void run() {
        while (!stopped) {
            long start = System.nanoTime();
            sample();
            long pause = PAUSE_FACTOR * (System.nanoTime() - start);
            LockSupport.parkNanos(Math.clamp(pause, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS));
        }
        sample();
    }

    private void sample() {
        List<ProcessHandle> family = family();
        if (family.isEmpty()) return;
        for (ProcessHandle process : family)
            stat(process).ifPresent(now -> {
                Stat before = atStart.containsKey(process) ? atStart.get(process) : started.put(process, now);
                if (before == null) return;
                childEnded |= now.faultsOfEndedChildren > before.faultsOfEndedChildren;
                forks |= now.forkedOnly
                        && started.containsKey(process); // seen twice: one look may come just before exec
            });
        started.forEach((process, last) -> programEnded |= !last.forkedOnly && !family.contains(process));
        started.keySet().retainAll(family);
    }

    private List<ProcessHandle> family() {
        return server.filter(p -> !ProcessTable.isGone(p))
                .map(ProcessTable::withDescendants)
                .orElse(List.of());
    }

    /** Reads the fields "flags" and "cminflt" of proc_pid_stat(5). */
    private static Optional<Stat> stat(ProcessHandle process) {
        return Unchecked.orElse(Optional.empty(), () -> {
            Path file = OperatingSystem.here().folder(process.pid()).resolve("stat");
            String line = Files.readString(file, StandardCharsets.ISO_8859_1);
            String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ");
            boolean forkedOnly = (Long.parseLong(fields[6]) & FORKED_WITHOUT_EXEC) != 0;
            return Optional.of(new Stat(forkedOnly, Long.parseLong(fields[8])));
        });
    }
}
