package hunt.lifecycle;

import hunt.corpus.HuntMemory;
import hunt.corpus.KeptFinding;
import hunt.coverage.Coverage;
import hunt.finding.Recurrence;
import hunt.finding.Recurrence.Cost;
import hunt.finding.Recurrence.Decision;
import hunt.finding.Recurrence.Outcome;
import hunt.finding.Signature;
import hunt.steps.DiskSetting;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import kit.Case;
import kit.Finding;
import kit.Result;
import kit.Skipped;
import kit.Unchecked;
import kit.UsageError;

/** Replays the findings of earlier hunts, and labels them. */
record CorpusReplays(Case c, HuntState hunt, HuntMemory memory, Function<Script, Backend> backends) {
    CorpusReplays(HuntState hunt, Function<Script, Backend> backends) {
        this(hunt.c, hunt, hunt.memory, backends);
    }

    /** Begins no attempt once the supplier says so, except for the first. */
    void run(BooleanSupplier isOver) {
        List<KeptFinding> all = memory.earlierFindings();
        for (int i = 0; i < all.size(); i++) {
            if (i > 0 && isOver.getAsBoolean()) {
                c.announce("corpus: findings left for a later hunt: " + (all.size() - i));
                for (KeptFinding waiting : all.subList(i, all.size()))
                    if (waiting.inLedger() != isInLedger(waiting)) memory.keep(waiting.listed(!waiting.inLedger()));
                return;
            }
            KeptFinding finding = all.get(i);
            c.progress("replaying " + finding.title());
            try {
                replay(finding, isOver);
            } catch (UsageError | Skipped e) {
                postpone(finding, e.getMessage()); // as when a rebuilt server lacks a function or a setting
            }
        }
    }

    private void postpone(KeptFinding finding, String reason) {
        memory.keep(
                finding.postponed(System.currentTimeMillis()).listed(isInLedger(finding)), "not replayed: " + reason);
    }

    /** Decides without a replay, by the stored counterexample and steps. */
    private boolean isInLedger(KeptFinding finding) {
        Signature signature = finding.signature();
        var failure = new Result.Failure("", List.of(), "", finding.counterexample());
        return Unchecked.orElse(
                false,
                UsageError.class,
                () -> c.ledger()
                        .excuses(
                                signature.check(),
                                signature.symptom(),
                                failure,
                                Script.ofLines(finding.steps()).circumstances()));
    }

    private void replay(KeptFinding finding, BooleanSupplier isOver) {
        Script script = Script.ofLines(finding.steps());
        requireSameChoices(script);
        String phase = StateScript.matches(script) ? Repertoire.CRASH_STATES : Repertoire.LIVE_CRASHES;
        if (!Repertoire.includesPhase(c.options().hunt().faults(), phase))
            throw new Skipped("this hunt has no " + phase);
        Recurrence recurrence =
                Recurrence.of(finding.rate()).accepting(c.options().log().runs());
        var steps = new GivenSteps(script, attemptsFor(finding, recurrence), true, Optional.of(recurrence));
        var made = new Attempts(steps, Optional.of(finding), Coverage.ofShrinking(hunt.coverage.pace), isOver);
        backends.apply(script).repeat(script, made);
        hunt.coverage.addUndecidedOf(made.coverage);
        long now = System.currentTimeMillis();
        if (!made.sightings().isEmpty()) {
            memory.keep(finding.recurred(made.passes() + 1, now)
                    .listed(made.sightings().stream().allMatch(Finding::known)));
            return;
        }
        if (made.hasFailed()) throw new Skipped("another finding came first");
        if (made.gap().isPresent()) throw new Skipped(made.gap().get());
        Decision decision = recurrence.afterPasses(finding.passes() + made.passes(), "--runs");
        KeptFinding passed = finding.passed(made.passes(), decision.outcome() == Outcome.GONE, now);
        if (passed.status() == KeptFinding.Status.NO_LONGER_SEEN) memory.keep(passed);
        else memory.keep(passed.listed(isInLedger(finding)), "undecided: " + decision.text());
    }

    /** The passes of earlier hunts count, and each hunt makes at least one attempt. */
    private static int attemptsFor(KeptFinding finding, Recurrence recurrence) {
        if (finding.status() == KeptFinding.Status.NO_LONGER_SEEN) return 1;
        int wanted = recurrence.passesWanted(finding.origin().simulated() ? Cost.SIMULATED : Cost.IN_REAL_TIME);
        return Math.max(1, wanted - finding.passes());
    }

    private void requireSameChoices(Script script) {
        Map<String, String> fixed = c.options().hunt().choices();
        Stream.concat(Stream.of(script.settings()), script.rounds().stream().map(Script.Part::choices))
                .flatMap(choices -> choices.entrySet().stream())
                .filter(it -> fixed.containsKey(it.getKey())
                        ? !fixed.get(it.getKey()).equals(it.getValue())
                        : DiskSetting.isOnRequest(it.getKey(), it.getValue()))
                .findFirst()
                .ifPresent(choice -> {
                    throw new Skipped("it needs " + choice);
                });
    }
}
