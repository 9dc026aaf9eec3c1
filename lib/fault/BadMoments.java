package fault;

import static org.hamcrest.Matchers.describedAs;
import static org.hamcrest.Matchers.is;

import cluster.LossyDisk;
import cluster.LossyDisks;
import cluster.PowerCut;
import disk.Rules;
import fault.states.RecordedDisk;
import fault.states.RecordedSearch;
import fault.states.RecordedServer;
import fault.states.RecorderChoice;
import fault.states.SavedState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.AssertionCheck;
import kit.Case;
import kit.Evidence;
import kit.SetupError;
import kit.Skipped;
import kit.Together;
import kit.Unchecked;
import kit.UsageError;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;
import search.Attempt;
import search.PointSearch;

/**
 * A search for the moment at which a loss of power hurts (docs/reference/disk-faults.md#crash-points). The steps of a
 * case are taken once, which tells each fsync, rename, deletion and truncation of its nodes, and then again and again
 * on fresh clusters, whose power goes at one of these. If the steps have one node and a {@link Trial#judge}, one run is
 * recorded first, and the node is restarted on its crash states.
 */
public final class BadMoments {
    private static final int LOOK_MS = 10;
    private static final String NOT_REACHED = "the crash point was not reached";
    private static final PowerCut AT_END = new PowerCut(1, false, PowerCut.END);
    /** FUSE gives this name to a file that is deleted while it is open. */
    private static final String FUSE_NAME = "/.fuse_hidden";

    /** After crash states, whole runs get one of so many parts of the time. */
    private static final int TIME_PARTS = 4;

    private final Case c;
    private final PointSearch<PowerCut> points;
    private final List<String> unsynced = new ArrayList<>();
    private int tries;
    private volatile boolean lostPower;
    private RecorderChoice recorder;
    private Trial lastTrial;
    private Optional<RecordedSearch> searchedStates = Optional.empty();

    /** What a case does on a cluster of its own {@code onLossyDisks()}, and how it judges what is left. */
    public interface Steps {
        void take(Trial trial) throws Exception;
    }

    /** Restarts the server after a crash, and checks it against the writes that were acknowledged before that. */
    public interface Judge<T> {
        void check(List<T> acknowledged) throws Exception;
    }

    public BadMoments(Case c) {
        this.c = c;
        points = new PointSearch<>(c, "crash-point", PowerCut::moment);
    }

    /**
     * Returns the first moment at which a safety check fails, or another check twice, with these checks; nothing where
     * none is found in {@code --minutes}. A point that stays undecided makes the case INCONCLUSIVE.
     */
    public Optional<String> search(Steps steps) {
        List<PowerCut> replayed = points.replayed().stream().map(PowerCut::of).toList();
        Optional<SavedState> state = replayed.isEmpty() ? SavedState.replayed(c) : Optional.empty();
        recorder = new RecorderChoice(c);
        searchedStates = Optional.empty();
        Optional<String> found;
        if (state.isPresent()) found = replay(state.get(), steps);
        else found = replayed.isEmpty() ? explore(steps) : replay(replayed, steps);
        if (found.isEmpty()) points.conclude();
        return found;
    }

    /** Checks that {@link #search} finds nothing. The report of a failure then draws the file calls that caused it. */
    public boolean check(String id, Steps steps) {
        Optional<String> found = search(steps);
        Object shown = searchedStates.map(states -> states.illustrate(found)).orElse(found);
        return c.<Object>check(id, shown, describedAs("no crash point that fails a check", is(Optional.empty())));
    }

    private Optional<String> replay(SavedState state, Steps steps) {
        Optional<String> found = searchStates(steps, Optional.of(state));
        if (searchedStates.isEmpty()) c.untested("a saved crash state needs a recorded server, and steps with judge()");
        return found;
    }

    private Optional<String> replay(List<PowerCut> cuts, Steps steps) {
        if (cuts.stream().anyMatch(cut -> cut.moment().contains(FUSE_NAME))) {
            recorder.giveUp("the crash point names a file that only FUSE has");
            LossyDisks.useFuse(c);
        }
        // a replay counts at once, so a rehearsal has to show whether its steps can be recorded
        if (recorder.records()) rehearse(new Trial("probe" + tries, AT_END.onExt4(), Optional.empty()), steps);
        for (PowerCut cut : cuts) {
            Optional<String> found = points.replay(cut, () -> replayOnce(cut, steps));
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    /** It is a step of the case, so its checks and gaps count at once. */
    private Attempt<String> replayOnce(PowerCut cut, Steps steps) {
        var trial = new Trial(++tries == 1 ? "asked" : "asked" + tries, cut, Optional.empty());
        c.step("the power goes at " + cut, () -> take(steps, trial));
        if (!c.unexpected().isEmpty()) return new Attempt.Failed<>(String.join(", ", c.unexpected()), true);
        boolean hit = trial.reached || (trial.over && cut.moment().equals(PowerCut.END));
        return hit ? new Attempt.Passed<>() : new Attempt.Missed<>(NOT_REACHED);
    }

    private Optional<String> explore(Steps steps) {
        Optional<String> found = hurts(AT_END, steps);
        List<String> gaps = c.lastRehearsal().untested();
        if (found.isEmpty()) gaps.forEach(c::untested); // unlike later runs, this one needs an acknowledged write
        if (lastTrial.canRollBack) {
            // after a failure, the crash states give its cause
            Optional<String> inStates = searchStates(steps, Optional.empty());
            if (found.isEmpty()) found = inStates;
            if (searchedStates.isPresent()) return found.or(() -> searchWholeRuns(steps));
        }
        if (points.size() == 0 && (found.isEmpty() || !lostPower))
            throw new SetupError("no crash point was found: "
                    + found.or(() -> gaps.stream().findFirst())
                            .orElse(
                                    lostPower
                                            ? "the server synced, renamed and deleted nothing"
                                            : "the steps have no during()"));
        if (found.isEmpty())
            found = points.firstFailure(next -> hurts(unsynced.isEmpty() ? next : next.onExt4(), steps));
        String names = unsynced.isEmpty() ? "" : ", on disks like ext4";
        c.note("the power went at " + points.tried() + " of " + points.size() + " moments" + names);
        return found;
    }

    /** Only a run that is not rolled back gets the final checks of its cluster, such as those of its history. */
    private Optional<String> searchWholeRuns(Steps steps) {
        Optional<String> found = points.firstFailure(timeOfWholeRuns(), next -> hurts(next.onExt4(), steps));
        c.note(points.tried() + " of " + points.size() + " crash points also got a whole run, with its final checks");
        return found;
    }

    private Duration timeOfWholeRuns() {
        return points.timeLimit().dividedBy(TIME_PARTS);
    }

    /** Records a run for its crash states. One that fails before its judge counts as an ordinary trial. */
    private Optional<String> searchStates(Steps steps, Optional<SavedState> saved) {
        Duration limit =
                saved.isPresent() ? points.timeLimit() : points.timeLimit().minus(timeOfWholeRuns());
        var states = new RecordedSearch(c, limit, saved, unsynced.isEmpty());
        PowerCut cut = AT_END.onExt4();
        return points.explore(cut, () -> {
            Attempt<String> run = once(cut, steps, Optional.of(states));
            if (!states.hasRun() || !recorder.records()) return run;
            return searchedStates.isPresent() ? run : conclude(states);
        });
    }

    private Attempt<String> conclude(RecordedSearch states) {
        Optional<String> failure = states.conclude();
        searchedStates = Optional.of(states);
        states.unsynced().ifPresent(unsynced::add);
        if (failure.isPresent()) return new Attempt.Failed<>(failure.get(), true);
        c.lastRehearsal().untested().forEach(c::untested);
        return new Attempt.Passed<>();
    }

    /**
     * What hurts on a strict disk, and not on ext4. From the first such moment on, the search goes
     * on as on ext4.
     */
    public List<String> unsynced() {
        return List.copyOf(unsynced);
    }

    private Optional<String> hurts(PowerCut cut, Steps steps) {
        Optional<String> failed = points.explore(cut, () -> once(cut, steps, Optional.empty()));
        if (failed.isEmpty()) return failed;
        String told = cut + " fails " + failed.get();
        c.note(told + "; again: " + points.store(cut));
        if (cut.ext4() || fails(cut.onExt4(), steps)) return Optional.of(told);
        unsynced.add(told);
        return Optional.empty();
    }

    /** Repeats the last run on another disk. If that run reached its point, a miss clears nothing. */
    private boolean fails(PowerCut cut, Steps steps) {
        Supplier<Attempt<String>> run = () -> once(cut, steps, Optional.empty());
        return (lastTrial.reached ? points.replay(cut, run) : points.explore(cut, run)).isPresent();
    }

    /** A trial that meets an obstacle to the recorder is repeated on lossy disks. */
    private Attempt<String> once(PowerCut cut, Steps steps, Optional<RecordedSearch> states) {
        return rehearse(new Trial("try" + ++tries, cut, states), steps).orElseGet(() -> once(cut, steps, states));
    }

    private void take(Steps steps, Trial trial) throws Exception {
        c.context().bind(PowerCut.class, trial.cut);
        c.context().bind(Evidence.WritesOptional.class, new Evidence.WritesOptional());
        try (var _ = recorder.select(trial.cut.ext4() ? Rules.EXT4 : Rules.OWN_SYNC)) {
            AssertionCheck.asCheck(c, () -> steps.take(trial));
        }
    }

    /** Returns nothing if the trial had to give up the recorder. */
    private Optional<Attempt<String>> rehearse(Trial trial, Steps steps) {
        lastTrial = trial;
        boolean recorded = recorder.records();
        c.trail().note(trial.name + ": " + trial.cut);
        var broken = new AtomicReference<RuntimeException>();
        List<String> failed = c.rehearse(() -> {
            try {
                take(steps, trial);
            } catch (SetupError | Skipped | UsageError e) {
                broken.set(e);
                throw e;
            }
        });
        return recorded && !recorder.records() ? Optional.empty() : Optional.of(outcome(trial, failed, broken.get()));
    }

    /** The error is null if none broke the trial off. */
    private Attempt<String> outcome(Trial trial, List<String> failed, RuntimeException error) {
        if (error instanceof Skipped || error instanceof UsageError) throw error;
        if (!failed.isEmpty())
            return new Attempt.Failed<>(
                    String.join(", ", failed), c.lastRehearsal().violatedSafety());
        if (error != null && trial.over) {
            String message = error instanceof SetupError setup ? setup.messageWithoutLog() : error.getMessage();
            return new Attempt.Failed<>("as " + StringUtils.substringBefore(Secrets.mask(message), "\n"), false);
        }
        return Attempt.withoutFailure(
                c.lastRehearsal().untested(), trial.reached ? Optional.empty() : Optional.of(NOT_REACHED));
    }

    /** One time that the steps are taken. */
    public final class Trial {
        private final String name;
        private final PowerCut cut;
        private final Optional<RecordedSearch> states;
        private volatile boolean over;
        private volatile boolean reached;
        private Runnable powerLoss;
        private boolean judged;
        private boolean canRollBack;

        private Trial(String name, PowerCut cut, Optional<RecordedSearch> states) {
            this.name = name;
            this.cut = cut;
            this.states = states;
        }

        /** For {@code named()} of the cluster. */
        public String name() {
            return name;
        }

        /** A new log, to which clients add each write that the server has acknowledged. */
        public <T> Acknowledgements<T> acknowledgements() {
            return new Acknowledgements<>(
                    () -> recorder.disk().map(RecordedDisk::acknowledge).orElse(0));
        }

        /**
         * Lets clients work until the power goes, at the latest at their end. They get no answer from then on.
         * @param losePower of all nodes
         */
        public void during(Case.Work clients, Runnable losePower) throws Exception {
            powerLoss = losePower;
            List<LossyDisk> disks = c.open(LossyDisks.class).getFirst().all();
            for (int i = 0; i < disks.size(); i++)
                disks.get(i).cutAt(i + 1 == cut.node() ? cut.moment() : PowerCut.END);
            var loss = new FutureTask<>(() -> losePowerAtThePoint(disks), null);
            Thread watch = Thread.startVirtualThread(loss);
            try {
                clients.run();
            } finally {
                over = true;
                watch.join();
            }
            Together.result(loss);
        }

        /**
         * Ends the steps, after {@link #during}. On a recorded node, the judge runs once for each crash state. It must
         * therefore rely on its argument alone, leave the checked data unchanged, and not close the cluster.
         */
        public <T> void judge(Acknowledgements<T> log, Judge<T> judge) throws Exception {
            if (!over || judged) throw new UsageError("call judge() once in a trial, after during()");
            judged = true;
            List<T> all = log.all();
            if (all.isEmpty() && cut.moment().equals(PowerCut.END)) c.untested("no write was acknowledged");
            Optional<RecordedDisk> disk = recorder.diskForRollback();
            canRollBack = disk.isPresent();
            Optional<RecordedSearch> due =
                    states.filter(it -> !it.hasRun() && c.unexpected().isEmpty());
            if (!canRollBack || due.isEmpty()) {
                judge.check(all);
                return;
            }
            RecordedServer.Judge ofFirst = count -> AssertionCheck.asCheck(c, () -> judge.check(all.subList(0, count)));
            due.get().run(new RecordedServer(disk.get(), log::countAt, ofFirst, this::losePowerWithoutProof));
        }

        private void losePowerAtThePoint(List<LossyDisk> disks) {
            while (!over && disks.stream().noneMatch(LossyDisk::isDark)) Unchecked.run(() -> Thread.sleep(LOOK_MS));
            if (cut.moment().equals(PowerCut.END)) learn(disks);
            reached = disks.stream().anyMatch(LossyDisk::isDark);
            lostPower = true;
            // the stopped disk proves the hit, even if it came before a node's first write
            if (reached) losePowerWithoutProof();
            else powerLoss.run();
        }

        private void losePowerWithoutProof() {
            try (var _ = new MissedFaults(c, c.trail()::note)) {
                powerLoss.run();
            }
        }

        private void learn(List<LossyDisk> disks) {
            points.reset(disks.size());
            for (int i = 0; i < disks.size(); i++)
                for (String moment : disks.get(i).moments()) if (!moment.isEmpty()) learn(i + 1, moment);
        }

        /** @param moment and how often it came */
        private void learn(int node, String moment) {
            int colon = moment.lastIndexOf(':') + 1;
            long count = Long.parseLong(moment.substring(colon));
            // rare crash points are tried first
            points.add(
                    count,
                    count,
                    nth -> Stream.of("after:", "before:")
                            .map(when -> new PowerCut(node, false, when + moment.substring(0, colon) + nth))
                            .toList());
        }
    }
}
