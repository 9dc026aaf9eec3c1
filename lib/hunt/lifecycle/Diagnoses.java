package hunt.lifecycle;

import hunt.clusters.Findings;
import hunt.shrinking.SameCause;
import hunt.shrinking.Shrinker;
import hunt.shrinking.Trials;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kit.Case;

/** Shrinks and prints a hunt's findings, and leaves one for each cause (docs/reference/findings.md#one-cause). */
final class Diagnoses {
    /** An experiment that groups findings starts runs for one part in so many of the time for shrinking one. */
    private static final int EXPERIMENT_SHARE = 3;

    private final HuntState hunt;
    private final Case c;
    private final Function<Findings.Group, Optional<Trials>> trialsOf;
    private final List<SameCause.Subject> shrunk = new ArrayList<>();
    private final List<Findings.Group> handled = new ArrayList<>();
    private Duration share = Duration.ZERO;
    private long endMs;
    /** Experiments may overrun the budget, since one that is broken off leaves a duplicate or hides a cause. */
    private long breakOffMs;

    Diagnoses(HuntState hunt, Function<Findings.Group, Optional<Trials>> trialsOf) {
        this.hunt = hunt;
        this.trialsOf = trialsOf;
        c = hunt.c;
    }

    /** The budget is for all findings. Those that trials happen to meet stay unshrunk. */
    void run(Duration budget) {
        endMs = c.elapsedMs() + budget.toMillis();
        breakOffMs = endMs + budget.toMillis();
        handled.addAll(hunt.findings.replayable());
        Map<Findings.Group, Trials> shrinkable = new LinkedHashMap<>();
        handled.forEach(group -> trialsOf.apply(group).ifPresent(trials -> shrinkable.put(group, trials)));
        long mayHideOthers =
                shrinkable.values().stream().filter(Trials::hasRepeats).count();
        share = budget.dividedBy(Math.max(1, shrinkable.size() + mayHideOthers));
        shrinkable.forEach(this::shrink);
        for (Findings.Group group : hunt.findings.replayable())
            if (!handled.contains(group) && !isMerged(group)) hunt.cases.announceUnshrunk(group);
    }

    private void shrink(Findings.Group group, Trials trials) {
        if (share.isPositive())
            hunt.step("shrink " + group.title(), () -> {
                var shrinker = new Shrinker(
                        trials.shrinking(share), c.options().hunt().choices().keySet());
                hunt.cases.save(group, shrinker.run());
            });
        if (isMerged(group, trials)) return;
        hunt.cases.announce(group);
        if (!share.isPositive()) return;
        shrunk.add(subject(group, trials));
        if (trials.hasRepeats() && c.elapsedMs() < endMs) lookForSecondCause(group, trials);
    }

    private void lookForSecondCause(Findings.Group group, Trials trials) {
        List<Findings.Group> before = hunt.findings.replayable();
        hunt.step(
                "look for a second cause of " + group.title(),
                () -> trials.findSecondCause(hunt.cases.scriptOf(group), limit()));
        for (Findings.Group added : hunt.findings.replayable())
            if (!before.contains(added) && c.elapsedMs() < endMs) {
                handled.add(added);
                trialsOf.apply(added).ifPresent(own -> shrink(added, own));
            }
    }

    private boolean isMerged(Findings.Group group) {
        return trialsOf.apply(group).filter(trials -> isMerged(group, trials)).isPresent();
    }

    /** Merges the finding with an earlier one that has its cause. Returns whether the earlier one stays. */
    private boolean isMerged(Findings.Group group, Trials trials) {
        SameCause.Subject later = subject(group, trials);
        hunt.unlessInterrupted(() -> shrunk.stream()
                .map(earlier -> new SameCause(earlier, later, limit()))
                .filter(SameCause::holds)
                .findFirst()
                .ifPresent(this::merge));
        return !hunt.findings.replayable().contains(group);
    }

    /** The simpler finding stays, since the title of the other may name a fault that the bug does not need. */
    private void merge(SameCause pair) {
        if (pair.isLaterSimpler()) {
            shrunk.remove(pair.earlier());
            hunt.cases.merge(pair.earlier().group(), pair.later().group());
        } else {
            hunt.cases.merge(pair.later().group(), pair.earlier().group());
        }
    }

    private SameCause.Subject subject(Findings.Group group, Trials trials) {
        return new SameCause.Subject(group, hunt.cases.scriptOf(group), trials);
    }

    private Trials.Limit limit() {
        Duration left = hunt.times.withinLimit(Duration.ofMillis(breakOffMs - c.elapsedMs()));
        return new Trials.Limit(share.dividedBy(EXPERIMENT_SHARE), c.elapsedMs() + left.toMillis());
    }
}
