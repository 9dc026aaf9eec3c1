package systems.quorum;

import history.LeaderSample;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import kit.Patience;
import kit.SetupError;
import kit.Together;
import kit.Unchecked;
import kit.simulated.Simulator;

/** Asks every node for its leader, up to five times a second. A round is in a file at once, whatever ends the JVM. */
public final class LeaderSampler implements AutoCloseable {
    private static final long PERIOD_MS = 200;
    /** Ends within a period, except on a starved machine: there rounds are left out, unless a case observes. */
    private static final Duration PAUSE = Duration.ofMillis(150);
    /** A single node has no rival, and its samples would be the main cost of a long virtual wait. */
    private static final Duration SINGLE_SIMULATED_PAUSE = Duration.ofSeconds(10);

    private final List<Integer> ids;
    private final IntFunction<NodeView> ask;
    private final Path file;
    private final List<LeaderSample> samples = Collections.synchronizedList(new ArrayList<>());
    private final long startNanos = System.nanoTime();
    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("leader-sampler").factory());
    private Patience pause = Patience.of(Duration.ZERO);
    private volatile boolean observed;
    private volatile boolean onRequest;

    /** @param ask asks one node, which may take a while */
    LeaderSampler(Collection<Integer> ids, IntFunction<NodeView> ask, Path file) {
        this.ids = List.copyOf(ids);
        this.ask = ask;
        this.file = file;
    }

    void start() {
        rounds.execute(this::round);
    }

    /** Schedules the next round first, so that one which fails does not end the sampling. */
    private void round() {
        if (onRequest) return;
        var _ = rounds.schedule(this::round, PERIOD_MS, TimeUnit.MILLISECONDS);
        if (!observed && !pause.isOver()) return;
        pause = Patience.of(Simulator.isInside() && ids.size() == 1 ? SINGLE_SIMULATED_PAUSE : PAUSE);
        keep(Together.atOnce(ids.size(), i -> sampleOf(ids.get(i))));
    }

    /** Samples one node now, and ends the regular rounds. For a caller that follows the elections itself. */
    public void sampleOnRequest(int id) {
        onRequest = true;
        keep(List.of(sampleOf(id)));
    }

    private LeaderSample sampleOf(int id) {
        return ask.apply(id).at((System.nanoTime() - startNanos) / 1_000_000);
    }

    private void keep(List<LeaderSample> seen) {
        samples.addAll(seen);
        Unchecked.run(() -> Files.write(
                file,
                seen.stream().map(LeaderSample::line).toList(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND));
    }

    /** All samples since the start. */
    public List<LeaderSample> all() {
        return List.copyOf(samples);
    }

    /** The samples taken while the time passed. Fewer than two a second of each node are too few for any check. */
    List<LeaderSample> observe(Duration time, Waiting waiting) {
        observed = true;
        // counted between two rounds: an answer that was asked for earlier tells of an earlier time
        int from = Together.result(rounds.submit(samples::size));
        waiting.pass(time);
        observed = false;
        List<LeaderSample> seen = all().stream().skip(from).toList();
        if (seen.size() >= 2 * time.toSeconds() * ids.size()) return seen;
        throw new SetupError("only " + seen.size() + " samples in " + time.toSeconds()
                + " s: the machine is too busy to observe anything");
    }

    @Override
    public void close() {
        rounds.shutdownNow();
        Unchecked.await(() -> rounds.awaitTermination(2, TimeUnit.SECONDS));
    }
}
