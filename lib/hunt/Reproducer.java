package hunt;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import kit.Case;
import org.apache.commons.lang3.StringUtils;
import search.FaultSchedule;
import search.Shrinker;

/** Shrinks a finding on fresh clusters, and measures how often what is left shows it. */
record Reproducer(Case c, Clusters clusters, Findings findings, Pace pace, FoundCase found) {
    static final int ATTEMPTS = 10;
    private static final int FIRST_ATTEMPTS = 3;
    private static final double SHARE_OF_SHRINKING = 0.65;

    void shrink(Duration budget) {
        long endMs = c.elapsedMs() + budget.toMillis();
        long shrinkEndMs = c.elapsedMs() + (long) (SHARE_OF_SHRINKING * budget.toMillis());
        Script whole = found.group().script().orElseThrow();
        Script smallest = smallest(whole, () -> c.elapsedMs() > shrinkEndMs);
        if (DiskSetting.losesPower(smallest) && !DiskSetting.isExt4(smallest)) tryOnExt4(smallest);
        int attempts = 0;
        int failures = 0;
        for (; attempts < ATTEMPTS && c.elapsedMs() < endMs; attempts++) {
            Optional<Script> failed = reproduce(smallest);
            if (failed.isPresent()) failures++;
            // the steps stay the same, but those that have missed in this run are marked
            smallest = failed.orElse(smallest);
        }
        String rate = attempts == 0 ? "" : "reproduced " + failures + " of " + attempts + " times";
        found.write(smallest, rate);
        c.announce("shrunk from " + whole.body().size() + " steps to "
                + smallest.body().size() + (rate.isEmpty() ? "" : ", and " + rate) + ": "
                + StringUtils.abbreviate(
                        StringUtils.defaultIfEmpty(StringUtils.join(smallest.body(), "; "), "no fault is needed"),
                        400));
    }

    private Script smallest(Script whole, BooleanSupplier over) {
        Script last = whole.lastRound();
        if (fails(last.withBody(List.of()))) return last.withBody(List.of());
        boolean lastSuffices = whole.rounds().size() == 1
                || IntStream.range(0, FIRST_ATTEMPTS).anyMatch(_ -> !over.getAsBoolean() && fails(last));
        Script start = lastSuffices ? last : whole;
        var shrinker = new Shrinker(schedule -> schedule, smaller -> fails(start.withBody(smaller.steps())), over);
        return start.withBody(
                shrinker.shrink(new FaultSchedule(c.seed(), found.group().nodes(), start.body()))
                        .steps());
    }

    private void tryOnExt4(Script script) {
        boolean allowed = IntStream.range(0, FIRST_ATTEMPTS)
                .anyMatch(_ -> reproduce(DiskSetting.onExt4(script)).isPresent());
        c.announce(
                allowed
                        ? "this can happen on ext4: it came again on disks that behave like ext4"
                        : "it did not come again in " + FIRST_ATTEMPTS + " replays on disks that behave like ext4");
    }

    private boolean fails(Script script) {
        Optional<Script> failed = reproduce(script);
        failed.ifPresent(ran -> found.write(ran, ""));
        return failed.isPresent();
    }

    /** Returns the steps as they ran, if the finding came again. Any new finding counts for the case. */
    private Optional<Script> reproduce(Script script) {
        c.progress("replaying " + script.body().size() + " steps");
        int before = findings.all().size();
        List<ClusterRun> runs = new ArrayList<>();
        var _ = c.rehearse(() -> runs.add(clusters.replay(script, Coverage.ofShrinking(pace))));
        findings.all().stream()
                .skip(before)
                .forEach(group -> c.adopt(group.first().check(), group.first().failure()));
        if (runs.isEmpty()) c.announce("a replay was broken off; case.log has the cause");
        return runs.stream()
                .filter(run -> run.findings().stream()
                        .anyMatch(it -> Signature.sameBug(it, found.group().first())))
                .map(ClusterRun::script)
                .findFirst();
    }
}
