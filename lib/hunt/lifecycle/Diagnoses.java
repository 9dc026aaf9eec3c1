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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import kit.Case;
import org.apache.commons.lang3.ObjectUtils;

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

    /** The budget is for all findings. */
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
        for (var met = nextMet(); met.isPresent(); met = nextMet()) handleMet(met.get());
    }

    private void shrink(Findings.Group group, Trials trials) {
        Duration time = ObjectUtils.min(share, timeLeft());
        if (time.isPositive())
            hunt.step("shrink " + group.title(), () -> {
                var shrinker = new Shrinker(
                        trials.shrinking(time), c.options().hunt().choices().keySet());
                hunt.cases.save(group, shrinker.run());
            });
        pairWithEarlier(group, trials).ifPresent(this::merge);
        if (!hunt.findings.replayable().contains(group)) return;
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

    private Optional<Findings.Group> nextMet() {
        return hunt.findings.replayable().stream()
                .filter(group -> !handled.contains(group))
                .findFirst();
    }

    /** A finding that trials have met stays unshrunk, unless it is to replace an earlier one. */
    private void handleMet(Findings.Group group) {
        handled.add(group);
        SameCause pair = trialsOf.apply(group)
                .flatMap(trials -> pairWithEarlier(group, trials))
                .orElse(null);
        if (pair == null) hunt.cases.announceUnshrunk(group);
        else if (pair.isLaterSimpler() && timeLeft().isPositive())
            shrink(group, pair.later().trials());
        else hunt.cases.merge(group, pair.earlier().group());
    }

    /** Finds an earlier finding with the same cause. */
    private Optional<SameCause> pairWithEarlier(Findings.Group group, Trials trials) {
        SameCause.Subject later = subject(group, trials);
        var found = new AtomicReference<SameCause>();
        hunt.unlessInterrupted(() -> shrunk.stream()
                .map(earlier -> new SameCause(earlier, later, limit()))
                .filter(SameCause::holds)
                .findFirst()
                .ifPresent(found::set));
        return Optional.ofNullable(found.get());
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
        return new Trials.Limit(
                share.dividedBy(EXPERIMENT_SHARE), c.elapsedMs() + timeLeft().toMillis());
    }

    private Duration timeLeft() {
        return hunt.times.withinLimit(Duration.ofMillis(breakOffMs - c.elapsedMs()));
    }
}
