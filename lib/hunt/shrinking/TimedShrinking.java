package hunt.shrinking;

import hunt.clusters.ClusterRun;
import hunt.clusters.Occurrence;
import hunt.finding.Rate;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import hunt.steps.DiskSetting;
import hunt.steps.Script;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kit.Case;

/** Tests the candidates of a shrink in real time, where each gets a multiple of the mean time to a failure. */
final class TimedShrinking implements Shrinker.Subject {
    /** A candidate is confirmed for one part in so many of the budget. */
    private static final int CONFIRMATION_SHARE = 40;

    private static final int MAX_CONFIRMATIONS = 5;
    /** In mean times to the failure. */
    private static final double SLOW = 1.3;
    /** A suspect first gets one part in so many of the budget. */
    private static final int FIRST_TRIAL_SHARE = 20;

    private static final double MAX_SHARE_OF_MEASURING = 0.5;
    /** A saved case repeats its round on a cluster for so many mean times to the failure. */
    private static final int REPEAT_FACTOR = 2;

    private final Case c;
    private final ClusterTrials trials;
    private final Occurrence first;
    private final Consumer<Reproduction> saver;
    private final long budgetMs;
    private final long endMs;
    private final Map<Script, Trials.Answer> notFailed = new HashMap<>();
    /** The result of each pass that changed anything, the latest first. */
    private final Deque<Script> checkpoints = new ArrayDeque<>();

    private ClusterRun best;
    private boolean hasChanged;

    TimedShrinking(Case c, ClusterTrials trials, Occurrence first, Consumer<Reproduction> saver, Duration budget) {
        this.c = c;
        this.trials = trials;
        this.first = first;
        this.saver = saver;
        budgetMs = budget.toMillis();
        endMs = c.elapsedMs() + budgetMs;
    }

    @Override
    public Occurrence smallest() {
        return best.sought().orElseThrow();
    }

    private long leftMs() {
        return endMs - c.elapsedMs();
    }

    /** The first suspect is tried even if a stall of the machine has used up the budget. */
    @Override
    public boolean reproduce() {
        List<Script> suspects = Suspects.of(first);
        for (long limitMs = 1 + budgetMs / FIRST_TRIAL_SHARE; ; limitMs = Math.min(budgetMs, 2 * limitMs))
            for (Script suspect : suspects) {
                ClusterTrials.Outcome outcome = trials.run(suspect, Math.min(limitMs, leftMs()));
                if (outcome.failed().isPresent()) {
                    accept(outcome);
                    return true;
                }
                if (leftMs() <= 0) return false;
            }
    }

    private void accept(ClusterTrials.Outcome outcome) {
        Optional<ClusterRun> replaced = Optional.ofNullable(best);
        best = outcome.failed().orElseThrow();
        hasChanged = true;
        trials.learn(outcome.millis());
        saver.accept(new Reproduction(smallest(), repeated(), Rate.UNKNOWN, List.of()));
        replaced.ifPresent(ClusterRun::discardEvidence);
    }

    private Script repeated() {
        Script script = smallest().script();
        if (!best.rounds().getLast().canRepeat()) return script.repeated(1);
        Story story = smallest().story();
        long roundMs = 1
                + (story.endMs() - story.of(StoryEvent.Kind.ROUND).getFirst().atMs())
                        / best.rounds().size();
        long rounds = Math.max(
                REPEAT_FACTOR * trials.meanMs() / roundMs,
                1
                        + (long) REPEAT_FACTOR
                                * (best.rounds().size() - script.rounds().size() + 1));
        return script.repeated((int) Math.min(rounds, ClusterTrials.MAX_REPEATS));
    }

    /** Measuring keeps its part of the time. */
    @Override
    public BooleanSupplier beginPass(double share) {
        saveCheckpoint();
        long reservedMs =
                Math.min((long) (MAX_SHARE_OF_MEASURING * budgetMs), 2 * ClusterTrials.ATTEMPTS * trials.meanMs());
        long passEndMs = c.elapsedMs() + (long) (share * (leftMs() - reservedMs));
        return () -> c.elapsedMs() >= passEndMs || 2 * trials.patienceMs() >= leftMs();
    }

    private void saveCheckpoint() {
        if (hasChanged) checkpoints.push(repeated());
        hasChanged = false;
    }

    /** A candidate must fail several times in a row, or lucky ones would lead to a script that seldom fails. */
    @Override
    public Trials.Answer test(Script script) {
        long millis = 0;
        for (int count = 1; !notFailed.containsKey(script); count++) {
            ClusterTrials.Outcome outcome = trials.run(script, Math.min(trials.patienceMs(), leftMs()));
            millis += outcome.millis();
            boolean isSlow = count == 1 && millis > SLOW * trials.meanMs();
            if (outcome.failed().isEmpty()) {
                notFailed.put(script, Trials.Answer.of(false, count == 1 && outcome.tested() && leftMs() > 0));
            } else if (count == MAX_CONFIRMATIONS || (millis > budgetMs / CONFIRMATION_SHARE && !isSlow)) {
                accept(new ClusterTrials.Outcome(outcome.failed(), millis / count, true));
                return Trials.Answer.FAILED;
            }
            outcome.failed().ifPresent(ClusterRun::discardEvidence);
        }
        return notFailed.get(script);
    }

    @Override
    public Reproduction finish(List<String> remarks) {
        if (best == null) {
            String remark =
                    "it did not come again in " + budgetMs / 1000 + " s of replays; --shrink-minutes gives more";
            return new Reproduction(first, first.script(), Rate.UNKNOWN, List.of(remark));
        }
        saveCheckpoint();
        return measure(Stream.concat(remarks.stream(), remarkOnExt4().stream()).toList());
    }

    private Optional<String> remarkOnExt4() {
        Script script = smallest().script();
        if (!DiskSetting.losesPower(script) || DiskSetting.isExt4(script) || leftMs() <= 0) return Optional.empty();
        Optional<ClusterRun> failed = trials.run(DiskSetting.onExt4(script), Math.min(trials.patienceMs(), leftMs()))
                .failed();
        failed.ifPresent(ClusterRun::discardEvidence);
        return Optional.of(
                failed.isPresent()
                        ? "this can happen on ext4: it came again on disks that behave like ext4, except that they"
                                + " do not see sync or syncfs"
                        : "it did not come again on disks that behave like ext4");
    }

    /** Goes back to the results of earlier phases for as long as the rate is low, and keeps the best one. */
    private Reproduction measure(List<String> remarks) {
        var result = new Reproduction(smallest(), repeated(), Rate.UNKNOWN, remarks);
        while (!checkpoints.isEmpty() && leftMs() > trials.meanMs()) {
            Script script = checkpoints.pop();
            ClusterTrials.Measurement measured = trials.measure(script, this::leftMs, !checkpoints.isEmpty());
            Rate rate = measured.rate();
            if (result.rate().attempts() == 0
                    || (rate.failures() > 0
                            && rate.missChance(1) < result.rate().missChance(1))) {
                ClusterRun earlier = best;
                best = measured.lastFailed().orElse(best);
                result = new Reproduction(smallest(), script.onClusters(measured.clusters()), rate, remarks);
                saver.accept(result);
                if (measured.lastFailed().isPresent()) earlier.discardEvidence();
            } else {
                measured.lastFailed().ifPresent(ClusterRun::discardEvidence);
            }
            if (!measured.isLow()) break;
        }
        return result;
    }
}
