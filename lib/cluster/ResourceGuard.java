package cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import kit.TextFile;
import kit.Unchecked;
import kit.os.OperatingSystem;

/** Kills a node before it uses up the memory of the machine or container, or before its log fills the disk. */
final class ResourceGuard {
    /** The memory and the disk space that must stay free. */
    static final long RESERVE_MIB = 256;

    static final ResourceGuard OF_MACHINE = new ResourceGuard(
            () -> OperatingSystem.here().availableMib(),
            () -> ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                            .getTotalMemorySize()
                    >> 20,
            log -> log.toFile().getUsableSpace() >> 20);

    /** Nodes are to blame only if they hold at least this fraction of all memory. */
    private static final int SHARE_DIVISOR = 3;
    /** A node must have grown by this much since memory became short. */
    private static final long LEAST_GROWTH_MIB = RESERVE_MIB / 8;
    /** The fastest growth that the next look must still come in time for. */
    private static final long MIB_PER_MS = 4;

    private static final long SHORTEST_PAUSE_MS = 20;
    private static final long LONGEST_PAUSE_MS = 1000;
    private static final int KEPT_LOG_BYTES = 1 << 20;

    private final LongSupplier freeMemoryMib;
    private final LongSupplier totalMemoryMib;
    private final ToLongFunction<Path> freeSpaceMib;
    private final Set<Node> nodes = ConcurrentHashMap.newKeySet();
    /** The size of each node when memory became short; empty while it is not. */
    private final Map<Node, Long> earlierMib = new HashMap<>();

    private boolean isRunning;

    ResourceGuard(LongSupplier freeMemoryMib, LongSupplier totalMemoryMib, ToLongFunction<Path> freeSpaceMib) {
        this.freeMemoryMib = freeMemoryMib;
        this.totalMemoryMib = totalMemoryMib;
        this.freeSpaceMib = freeSpaceMib;
    }

    /** Watches a node that has just started, until it is forgotten. */
    synchronized void watch(Node node) {
        nodes.add(node);
        if (isRunning) return;
        isRunning = true;
        Thread.ofPlatform().daemon().name("resource-guard").start(this::run);
    }

    void forget(Node node) {
        nodes.remove(node);
    }

    private synchronized boolean goesOn() {
        isRunning = !nodes.isEmpty();
        return isRunning;
    }

    private void run() {
        while (goesOn()) {
            long spareMib = Math.min(checkMemory(), checkLogs()) - 2 * RESERVE_MIB;
            long pauseMs = Math.clamp(spareMib / MIB_PER_MS, SHORTEST_PAUSE_MS, LONGEST_PAUSE_MS);
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(pauseMs));
        }
    }

    /** Returns the free memory. */
    private long checkMemory() {
        long freeMib = freeMemoryMib.getAsLong();
        if (freeMib >= 2 * RESERVE_MIB) {
            earlierMib.clear();
            return freeMib;
        }
        for (Node node : nodes) {
            node.noteMemoryShortage();
            earlierMib.computeIfAbsent(node, ResourceGuard::residentMib);
        }
        if (freeMib < RESERVE_MIB) killLargest();
        return freeMib;
    }

    private void killLargest() {
        Map<Node, Long> sizes = new HashMap<>();
        nodes.forEach(node -> sizes.put(node, residentMib(node)));
        long togetherMib = sizes.values().stream().mapToLong(Long::longValue).sum();
        if (togetherMib < totalMemoryMib.getAsLong() / SHARE_DIVISOR) return;
        sizes.entrySet().stream()
                .filter(it -> it.getValue() - earlierMib.getOrDefault(it.getKey(), it.getValue()) >= LEAST_GROWTH_MIB)
                .max(Map.Entry.comparingByValue())
                .ifPresent(largest -> {
                    largest.getKey().killForExcess("memory", "grew to " + largest.getValue() + " MiB");
                    earlierMib.clear();
                });
    }

    private static long residentMib(Node node) {
        return node.runningProcesses().stream()
                .mapToLong(
                        it -> Unchecked.orElse(0L, () -> OperatingSystem.here().residentMib(it.pid())))
                .sum();
    }

    /** Returns the free space beside the largest log. */
    private long checkLogs() {
        Node node = nodes.stream()
                .filter(it -> logMib(it) > 0)
                .max(Comparator.comparingLong(ResourceGuard::logMib))
                .orElse(null);
        if (node == null) return Long.MAX_VALUE;
        long freeMib = freeSpaceMib.applyAsLong(node.log());
        if (freeMib < RESERVE_MIB && logMib(node) > freeMib) {
            node.killForExcess("disk space", "wrote a log of " + logMib(node) + " MiB");
            List<String> lastLines = TextFile.tail(node.log(), KEPT_LOG_BYTES);
            Unchecked.quietly(() -> Files.write(node.log(), lastLines));
        }
        return freeMib;
    }

    private static long logMib(Node node) {
        return node.log().toFile().length() >> 20;
    }
}
