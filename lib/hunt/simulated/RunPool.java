package hunt.simulated;

import com.google.common.collect.Iterables;
import hunt.finding.SavedFinding;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.runs.Runs;
import hunt.simulated.site.HuntedCase;
import hunt.simulated.site.RealTimeLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.Case;
import kit.Leftovers;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.exception.ExceptionUtils;
import simulation.checkpoint.Checkpoint;

/** Names the runs of a hunt, simulates them in parallel, and limits the real time of each. */
final class RunPool implements Runs, AutoCloseable {
    private static final Duration MIN_RUN_LIMIT = Duration.ofMinutes(1);

    /** A run may make no progress for so many times as long as the warm-up took. */
    private static final int LIMIT_PER_WARM_UP = 5;

    /** It may also take one part in so many of {@code --timeout}. */
    private static final int TIMEOUT_SHARE = 10;

    private final Case c;
    private final int size;
    private final ExecutorService threads;
    private final Map<String, CompletableFuture<Run>> open = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();
    private final List<HuntedCase> boots = new ArrayList<>();
    private final RunAges ages;
    private volatile Duration runLimit = MIN_RUN_LIMIT;
    private volatile Optional<String> stalled = Optional.empty();
    private volatile boolean isInterrupted;

    RunPool(Case c, HuntedCase hunted) {
        this.c = c;
        ages = new RunAges(c::elapsedMs);
        boots.add(hunted);
        long fitting =
                OperatingSystem.here().availableMib() / Math.max(1, c.header().memoryMib());
        int wanted = Math.min(
                c.options().simulation().simulations(), Runtime.getRuntime().availableProcessors());
        size = Math.clamp(fitting, 1, wanted);
        threads = Executors.newFixedThreadPool(
                size, Thread.ofPlatform().daemon().name("runs-", 1).factory());
    }

    /** Must come before any run. */
    Run warmUp(Predicate<Run> keepsFiles) {
        Run run = boot(keepsFiles, Optional.of(new WarmUpListener(c)));
        boots.getLast()
                .checkpoint()
                .flatMap(Checkpoint::obstacle)
                .ifPresent(reason -> c.announce("each run repeats the warm-up, which is slow: " + reason));
        return run;
    }

    /** Later runs start from a new warm-up, as those of a replay do. */
    Run warmUpAgain(Predicate<Run> keepsFiles) {
        boots.add(boots.getLast().fresh());
        return boot(keepsFiles, Optional.empty());
    }

    private Run boot(Predicate<Run> keepsFiles, Optional<Case.Host> listener) {
        long startMs = c.elapsedMs();
        runLimit = c.options().limit(c.header());
        Run run = await(submit(Order.WARM_UP, keepsFiles, listener));
        Duration scaled = Duration.ofMillis(LIMIT_PER_WARM_UP * (c.elapsedMs() - startMs));
        Duration share = Duration.ofSeconds(c.options().timeoutSeconds().orElse(0) / TIMEOUT_SHARE);
        runLimit = Collections.max(List.of(MIN_RUN_LIMIT, scaled, share));
        return run;
    }

    /** See {@link HuntedCase#endFaultsWhen}. */
    void endFaultsWhen(Predicate<Order> condition) {
        boots.getLast().endFaultsWhen(condition);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public CompletableFuture<Run> submit(Order order, Predicate<Run> keepsFiles) {
        return submit(order, keepsFiles, Optional.empty());
    }

    private CompletableFuture<Run> submit(Order order, Predicate<Run> keepsFiles, Optional<Case.Host> listener) {
        var limit = new RealTimeLimit(runLimit);
        var request = new HuntedCase.Request("run" + count.getAndIncrement(), order, keepsFiles, limit, listener);
        HuntedCase hunted = boots.getLast();
        CompletableFuture<Run> result = CompletableFuture.supplyAsync(() -> simulate(hunted, request), threads);
        open.put(request.name(), result);
        var _ = result.whenComplete((_, _) -> {
            open.remove(request.name());
            if (result.isCancelled()) limit.interrupt();
        });
        if (isInterrupted) result.cancel(true);
        return result;
    }

    private Run simulate(HuntedCase hunted, HuntedCase.Request request) {
        Run run = ages.measure(request.name(), () -> hunted.run(request));
        if (request.limit().isInterrupted()) discard(run);
        return run;
    }

    /** Throws a {@link CancellationException} after Ctrl-C. */
    static <T> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw ExceptionUtils.asRuntimeException(e.getCause());
        }
    }

    /**
     * Keeps all simulations busy for as long as there are orders.
     *
     * @param receiver gets each run on this thread, and returns false to break the others off
     */
    void runAll(Supplier<Optional<Order>> orders, Predicate<Run> keepsFiles, Predicate<Run> receiver) {
        List<CompletableFuture<Run>> running = new ArrayList<>();
        try {
            do {
                Stream.generate(orders)
                        .limit(size - running.size())
                        .flatMap(Optional::stream)
                        .forEach(order -> running.add(submit(order, keepsFiles)));
            } while (!running.isEmpty() && receiver.test(takeEnded(running)));
        } finally {
            running.forEach(result -> result.cancel(true));
            for (CompletableFuture<Run> result : running)
                if (!result.isCompletedExceptionally()) {
                    var _ = receiver.test(result.join());
                }
        }
    }

    private static Run takeEnded(List<CompletableFuture<Run>> running) {
        await(CompletableFuture.anyOf(running.toArray(CompletableFuture<?>[]::new)));
        return await(running.remove(Iterables.indexOf(running, CompletableFuture::isDone)));
    }

    @Override
    public void discard(Run run) {
        SavedFinding.filesOf(run.name(), c.workspace().caseFolder()).forEach(Leftovers::deleteTree);
    }

    /** Describes a run that seemed to hang at Ctrl-C. */
    Optional<String> stalled() {
        return stalled;
    }

    /** Cancels all runs, also later ones. */
    void interrupt() {
        if (!isInterrupted) stalled = ages.stalled(runLimit);
        isInterrupted = true;
        open.values().forEach(result -> result.cancel(true));
    }

    @Override
    public void close() {
        interrupt();
        threads.close();
        boots.forEach(HuntedCase::close);
    }
}
