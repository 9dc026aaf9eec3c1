package hunt.simulated.site;

import cluster.Leaks;
import deploy.BorrowedFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import kit.Repository;
import kit.TextFile;
import kit.Together;
import kit.Unchecked;
import kit.simulated.Preparation;
import kit.simulated.SimulatedOnce;
import kit.simulated.SimulatedProcesses;
import kit.text.ResultFile;
import simulation.kernel.Kernel;
import simulation.machine.Sandbox;

/** Answers the case's requests for a {@link Preparation}, and keeps the results of {@link SimulatedOnce}. */
final class OuterWork implements AutoCloseable {
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("preparations").factory());
    private final Map<String, String> replies;
    private final Path cache;
    private final RealTimeLimit limit;
    private boolean isFillingCache;
    private boolean needsRestart;

    /** The simulations of one case share the replies. */
    OuterWork(Repository repository, RealTimeLimit limit, Map<String, String> replies) {
        this.replies = replies;
        this.cache = repository.cache().resolve("simulated");
        this.limit = limit;
        thread.execute(() -> {}); // started by the simulator's thread, it would be pinned to that core
    }

    void install(Kernel kernel) {
        isFillingCache = false;
        needsRestart = false;
        kernel.serve(
                Preparation.SERVICE, (_, type, json) -> replies.computeIfAbsent(type + json, _ -> prepare(type, json)));
        kernel.serve(SimulatedOnce.SERVICE, (_, key, value) -> once(kernel, key, value));
        kernel.serve(BorrowedFiles.SERVICE, new BorrowingService(kernel));
        kernel.serve(
                SimulatedProcesses.TEMPORARY_FILES,
                (_, node, data) -> Leaks.temporaryFiles(
                                kernel.get(Sandbox.class).outerPath(Path.of(data)), node)
                        .collect(Collectors.joining("\n")));
    }

    /** Whether the current simulation has begun work that is not cached. */
    boolean isFillingCache() {
        return isFillingCache;
    }

    /** Whether the last simulation only filled the cache. */
    boolean needsRestart() {
        return needsRestart;
    }

    /** Downloads have limits of their own. */
    private String prepare(String type, String json) {
        limit.suspend();
        try {
            return Together.result(thread.submit(() -> Preparation.answer(type, json)));
        } finally {
            limit.restart();
        }
    }

    private String once(Kernel kernel, String key, String value) {
        if (!key.matches("\\p{XDigit}+")) throw new IllegalArgumentException(key + " is not a digest");
        Path file = cache.resolve(key);
        if (value.isEmpty()) {
            String known = replies.computeIfAbsent(key, _ -> Unchecked.orElse("", () -> TextFile.of(file)));
            isFillingCache |= known.isEmpty();
            return known;
        }
        replies.put(key, value);
        ResultFile.tryReplace(file, value.getBytes(StandardCharsets.UTF_8));
        needsRestart = true;
        kernel.stop("the case starts again");
        return value;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
