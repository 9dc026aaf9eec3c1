package crash.search;

import crash.cause.Causes;
import crash.record.Event;
import crash.state.CrashState;
import crash.state.Plan;
import crash.state.Run;
import crash.state.Subject;
import crash.state.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * The loop of a search's threads. Each records a workload, checks a sample of its states, and does the same for some
 * recoveries. All threads then share the subject's last workload, if it has one, and check each of its listed states.
 */
final class Exploration<P> {
    /** A recovery gets this fraction of a workload's states. */
    private static final int RECOVERY_DIVISOR = 3;

    private static final int STATES_PER_RECOVERY = 20;
    /** Early batches are small, to reach many settings soon. Later ones grow, to spend less of the time recording. */
    private static final int WORKLOADS_PER_GROWTH = 5;

    private static final int MAX_GROWTH = 5;
    /** The listing of a run takes time, so it is limited to so many batches of states. */
    private static final int LISTED_BATCHES = 2;

    private static final int LISTED_BATCHES_OF_LAST_WORKLOAD = 300;
    private static final int LISTED_BATCHES_OF_ITS_RECOVERIES = 40;
    /** Each holds a recording in memory. */
    private static final int MAX_UNFINISHED_RECOVERIES = 16;

    /** One slow check may be due to a process start or a diagnosis, so it does not end a batch. */
    private static final int MIN_CHECKS_PER_BATCH = 2;

    private static final int CHECKS_PER_WRITING_CHECK = 6;
    /** A failing class counts as tried so many more times, so that one bug leaves time for others. */
    private static final int FAILURE_PENALTY = 3;

    private final Subject<P> subject;
    private final Causes<P> causes;
    private final CheckCosts costs;
    private final BooleanSupplier isOver;
    /** The work on a run before the search turns to another, by the number of earlier crashes. */
    private final List<Batch> batches;

    private final Rarity rarity = new Rarity();
    private final AtomicInteger workloads = new AtomicInteger();
    private final CompletableFuture<Optional<Frontier<P>>> lastWorkload = new CompletableFuture<>();

    private record Batch(int states, int recoveries) {}

    Exploration(Subject<P> subject, Causes<P> causes, int batchSize, CheckCosts costs, BooleanSupplier isOver) {
        int ofRecovery = Math.ceilDiv(batchSize, RECOVERY_DIVISOR);
        batches = List.of(
                new Batch(batchSize, Math.ceilDiv(batchSize, STATES_PER_RECOVERY)),
                new Batch(ofRecovery, 1),
                new Batch(ofRecovery, 0));
        this.subject = subject;
        this.causes = causes;
        this.costs = costs;
        this.isOver = isOver;
    }

    /** The part of one thread. */
    final class Lane {
        private final Checker<P> checker;
        private final RandomGenerator random;
        private final List<Frontier<P>> unfinishedRecoveries = new ArrayList<>();
        private boolean exhausts;

        Lane(Checker<P> checker, RandomGenerator random) {
            this.checker = checker;
            this.random = random;
        }

        void run() {
            while (!exhausts && !isOver.getAsBoolean()) {
                int number = workloads.getAndIncrement();
                Optional<Plan> plan = subject.workload(number);
                exhausts = plan.isEmpty() || subject.workload(number + 1).isEmpty();
                if (!exhausts) record(plan.get(), Optional.empty()).ifPresent(this::explore);
                else if (plan.isPresent() || number == 0) share(plan);
            }
            if (exhausts) lastWorkload.join().ifPresent(this::exhaust);
        }

        private void share(Optional<Plan> last) {
            try {
                lastWorkload.complete(last.flatMap(plan -> record(plan, Optional.empty())));
            } finally {
                lastWorkload.complete(Optional.empty()); // releases the other threads after an exception
            }
        }

        private void exhaust(Frontier<P> frontier) {
            while (frontier.hasImages() && !isOver.getAsBoolean()) explore(frontier);
            do {
                explore(frontier);
                for (Frontier<P> recovery : unfinishedRecoveries) check(recovery, Integer.MAX_VALUE);
                unfinishedRecoveries.clear();
            } while (!frontier.origins.isEmpty() && !isOver.getAsBoolean());
        }

        private Optional<Frontier<P>> record(Plan plan, Optional<CrashState<P>> origin) {
            return checker.record(plan, origin)
                    .filter(run -> origin.isEmpty() || changesFilesOrPromises(run))
                    .map(this::list);
        }

        private Frontier<P> list(Run<P> run) {
            var points = new CrashPoints(run.recording());
            var frontier = new Frontier<>(run, points, rarity, random);
            var listing = new StateListing<>(run, points, subject);
            listing.addPartialLosses(listingBudget(frontier.depth), rarity, random, isOver);
            listing.addTo(frontier);
            checker.tally().listed(listing.size(), listing.extent());
            return frontier;
        }

        private int listingBudget(int depth) {
            int whenExhausting = depth == 0 ? LISTED_BATCHES_OF_LAST_WORKLOAD : LISTED_BATCHES_OF_ITS_RECOVERIES;
            return batchStates(depth) * (exhausts ? whenExhausting : LISTED_BATCHES);
        }

        private int batchStates(int depth) {
            int growth = exhausts ? 1 : Math.min(MAX_GROWTH, 1 + workloads.get() / WORKLOADS_PER_GROWTH);
            return batches.get(depth).states * growth;
        }

        private void explore(Frontier<P> frontier) {
            Batch batch = batches.get(frontier.depth);
            check(frontier, batchStates(frontier.depth));
            if (exhausts && frontier.depth > 0 && frontier.hasImages()) unfinishedRecoveries.add(frontier);
            if (unfinishedRecoveries.size() >= MAX_UNFINISHED_RECOVERIES) return;
            for (int i = 0; i < batch.recoveries && !isOver.getAsBoolean(); i++) {
                Optional<CrashState<P>> origin = frontier.origins.poll();
                origin.flatMap(from -> subject.recovery(from, random.nextLong()))
                        .flatMap(plan -> record(plan, origin))
                        .ifPresent(this::explore);
            }
        }

        /** Checks states for the time of so many typical ones. */
        private void check(Frontier<P> frontier, int count) {
            double maxCost = Math.ceilDiv(count, MIN_CHECKS_PER_BATCH);
            double left = count;
            while (left > 0 && !isOver.getAsBoolean()) {
                Frontier.Candidate<P> next = next(frontier).orElse(null);
                if (next == null) return;
                left -= Math.min(maxCost, costs.of(() -> check(frontier, next)));
            }
        }

        private void check(Frontier<P> frontier, Frontier.Candidate<P> image) {
            boolean writes = random.nextInt(CHECKS_PER_WRITING_CHECK) == 0;
            if (!checker.passes(image.states(), writes ? Worker.Depth.WRITE : Worker.Depth.READ))
                image.category().count(FAILURE_PENALTY);
            else if (batches.get(frontier.depth).recoveries > 0) frontier.addOrigin(image.origin());
        }

        private Optional<Frontier.Candidate<P>> next(Frontier<P> frontier) {
            for (var next = frontier.unchecked.poll(); next.isPresent(); next = frontier.unchecked.poll()) {
                if (!causes.explains(next.get().states().getFirst())) return next;
                frontier.postponed.add(next.get());
            }
            return Optional.ofNullable(frontier.postponed.poll());
        }
    }

    private static boolean changesFilesOrPromises(Run<?> run) {
        return !run.recording().events().stream().allMatch(it -> it instanceof Event.Mark mark && !mark.acknowledges());
    }
}
