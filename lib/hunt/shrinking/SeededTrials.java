package hunt.shrinking;

import hunt.finding.Edits;
import hunt.finding.Rate;
import hunt.finding.Signature;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.runs.RunLog;
import hunt.runs.Runs;
import hunt.steps.Script;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Simulates orders on all cores in search of one finding. Results are taken in order, so a seed decides them. */
public final class SeededTrials implements Trials {
    private static final int CONTROL_SEEDS = 10;
    private static final int DETAILS_BEFORE_MS = 300;
    private static final int DETAILS_AFTER_MS = 100;
    private static final int MAX_DETAILS_OF_A_KIND = 400;
    private static final int MAX_HOLDS_SHOWN = 12;
    private static final int MAX_SEEDS_MEASURED = 200;

    /** Waiting orders keep the cores busy while the oldest run goes on. */
    private static final int ORDERS_PER_CORE = 2;

    private final Runs runs;
    private final Signature sought;
    private final Host host;
    private final SplittableRandom seeds;
    private long endMs;
    private long breakOffMs;

    /** The hunt that the trials belong to. */
    public interface Host {
        long elapsedMs();

        /** Whether the run has a finding that the hunt lacks. Any thread may ask. */
        boolean isNews(Run run);

        /** Takes such a run, with its files. */
        void add(Run run);

        void progress(String text);

        /** The run that first had the sought finding. */
        FailedRun first();

        /** Takes a better run with that finding, whose files are kept. */
        void save(Run run, Reproduction reproduction);

        /** The kinds of change that each trial syncs, so that it does not meet other findings. */
        default List<String> addedSyncs() {
            return List.of();
        }

        /** Some later runs with the symptom, without their files. */
        default List<FailedRun> repeats() {
            return List.of();
        }

        /** Takes a run that has the symptom for another reason, with its files. */
        default void addSecondCause(FailedRun failed, String difference) {}
    }

    /**
     * The result of a search.
     *
     * @param failed has its files kept
     * @param passes the runs that passed before it
     */
    record Outcome(Optional<FailedRun> failed, int passes) {}

    public SeededTrials(Runs runs, Signature sought, Host host, long seed) {
        this.runs = runs;
        this.sought = sought;
        this.host = host;
        seeds = new SplittableRandom(seed);
    }

    @Override
    public Shrinker.Subject shrinking(Duration budget) {
        return new ExactShrinking(this, budget);
    }

    @Override
    public Answer control(Script script, Limit limit) {
        Outcome outcome = experiment(seeded(List.of(script), CONTROL_SEEDS), limit);
        outcome.failed().ifPresent(this::discard);
        return Answer.of(outcome.failed().isPresent(), outcome.passes() > 0);
    }

    @Override
    public boolean hasRepeats() {
        return !host.repeats().isEmpty();
    }

    @Override
    public void findSecondCause(Script shrunk, Limit limit) {
        new SecondCause(this, shrunk, limit).find();
    }

    Host host() {
        return host;
    }

    /** A run that is under way at the first time may last until the second, or slow runs would never end. */
    void endAt(long atMs, long latestMs) {
        endMs = atMs;
        breakOffMs = latestMs;
    }

    boolean isOver() {
        return host.elapsedMs() >= endMs;
    }

    /** The scripts take turns, each under so many seeds. */
    List<Order> seeded(List<Script> scripts, int seedsOfEach) {
        List<Order> orders = scripts.stream().map(script -> Order.of(script, 0)).toList();
        Edits edits = Edits.NONE.syncing(host.addedSyncs());
        return IntStream.range(0, seedsOfEach * scripts.size())
                .mapToObj(turn -> orders.get(turn % orders.size())
                        .withSeed(seeds.nextLong())
                        .with(edits))
                .toList();
    }

    List<Order> branched(Order order, long atMs, int count) {
        return seeds.longs(count)
                .mapToObj(seed -> order.with(order.edits().branching(atMs, seed)))
                .toList();
    }

    /** Stops at the first failure. */
    Outcome search(List<Order> orders) {
        List<Run> ended = simulate(orders, this::shows);
        return new Outcome(
                ended.stream().flatMap(run -> failureOf(run).stream()).findFirst(),
                (int) ended.stream().filter(Run::hasPassed).count());
    }

    /** A search with a time of its own. */
    Outcome experiment(List<Order> orders, Limit limit) {
        endAt(limit.lastStartMs(host.elapsedMs()), limit.endMs());
        return search(orders);
    }

    /** Goes on until so many failures. Runs that are undecided, or ended by another finding, do not count. */
    Rate measure(Script script, int failures) {
        Rate rate = Rate.UNKNOWN;
        int batch = Math.max(failures, runs.size());
        for (int tried = 0; tried < MAX_SEEDS_MEASURED && rate.failures() < failures; tried += batch)
            for (Run run : simulate(seeded(List.of(script), batch), _ -> false))
                if (shows(run) || run.hasPassed()) rate = rate.plus(shows(run) ? 1 : 0, 1);
        return rate;
    }

    /** Every branch that ends counts, since any other end shows that this failure was avoidable. */
    Rate branch(Order order, long atMs, int count) {
        List<Run> ended = simulate(branched(order, atMs, count), _ -> false);
        return new Rate((int) ended.stream().filter(this::shows).count(), ended.size());
    }

    Branches branchesOf(FailedRun failed) {
        List<Long> stepTimesMs =
                failed.run().log().steps().stream().map(RunLog.Step::atMs).toList();
        Story story = failed.occurrence().story();
        Branches.Sampler sampler = (atMs, count) -> branch(failed.run().order(), atMs, count);
        long firstMs = stepTimesMs.stream().reduce(story.roundMs(), Math::min);
        return new Branches(sampler, new Edits.Period(firstMs, story.endMs()), stepTimesMs);
    }

    /** Returns the runs up to the first that passes. */
    List<Run> untilPass(List<Order> orders) {
        return simulate(orders, Run::hasPassed);
    }

    /** The order differs only in what it records. A run with another trace would tell another story. */
    Optional<Run> repeat(FailedRun failed, Order order) {
        return simulate(List.of(order), _ -> false).stream()
                .filter(run -> run.trace().equals(failed.run().trace()))
                .findFirst();
    }

    List<StoryEvent> detailsAround(FailedRun failed, long atMs) {
        return repeat(failed, failed.edited(recordingAround(failed.edits(), atMs)))
                .map(run -> detailsOf(run, atMs))
                .orElse(List.of());
    }

    static Edits recordingAround(Edits edits, long atMs) {
        return edits.recording(new Edits.Period(atMs - DETAILS_BEFORE_MS, atMs + DETAILS_AFTER_MS));
    }

    /** Those of each kind that are nearest to this time. */
    static List<StoryEvent> detailsOf(Run run, long atMs) {
        List<StoryEvent> all = run.log().details();
        Set<StoryEvent> nearest = new HashSet<>();
        for (StoryEvent.Kind kind : StoryEvent.Kind.values())
            all.stream()
                    .filter(event -> event.kind() == kind)
                    .sorted(Comparator.comparingLong(event -> Math.max(event.atMs() - atMs, atMs - event.untilMs())))
                    .limit(kind == StoryEvent.Kind.HELD ? MAX_HOLDS_SHOWN : MAX_DETAILS_OF_A_KIND)
                    .forEach(nearest::add);
        return all.stream().filter(nearest::contains).toList();
    }

    void discard(FailedRun failed) {
        runs.discard(failed.run());
    }

    private Optional<FailedRun> failureOf(Run run) {
        return run.occurrences().stream()
                .filter(it -> sought.recursAs(Signature.of(it.finding())))
                .findFirst()
                .map(it -> new FailedRun(run, it));
    }

    private boolean shows(Run run) {
        return failureOf(run).isPresent();
    }

    private boolean isNews(Run run) {
        return !shows(run) && host.isNews(run);
    }

    /** Returns the runs up to the first wanted one, whose files stay if it has the finding. */
    private List<Run> simulate(List<Order> orders, Predicate<Run> isWanted) {
        Iterator<Order> waiting = orders.iterator();
        Deque<CompletableFuture<Run>> open = new ArrayDeque<>();
        List<Run> ended = new ArrayList<>();
        try {
            while (ended.size() < orders.size() && !isOver()) {
                while (waiting.hasNext() && open.size() < ORDERS_PER_CORE * runs.size() - 1)
                    open.add(runs.submit(
                            waiting.next(), isWanted.and(this::shows).or(this::isNews)));
                if (!endsInTime(open.getFirst())) break;
                ended.add(open.pop().join());
                if (isWanted.test(ended.getLast())) break;
                release(ended.getLast());
            }
            return ended;
        } finally {
            for (CompletableFuture<Run> surplus : open.reversed())
                if (!surplus.cancel(true) && !surplus.isCompletedExceptionally()) release(surplus.join());
        }
    }

    private void release(Run run) {
        if (isNews(run)) host.add(run);
        else if (shows(run) || !run.hasPassed()) runs.discard(run);
    }

    private boolean endsInTime(CompletableFuture<Run> run) {
        try {
            run.get(breakOffMs - host.elapsedMs(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            throw ExceptionUtils.asRuntimeException(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }
}
