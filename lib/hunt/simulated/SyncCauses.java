package hunt.simulated;

import com.google.common.base.Stopwatch;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import crash.cause.CallSite;
import hunt.clusters.Occurrence;
import hunt.finding.Signature;
import hunt.lifecycle.HuntState;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.runs.RunLog.LostChange;
import hunt.shrinking.Examination;
import hunt.shrinking.FailedRun;
import hunt.shrinking.MissingSyncs;
import hunt.steps.DiskSetting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import kit.Case;
import kit.Circumstances;
import kit.Finding;
import kit.Symptom;

/**
 * Names the missing fsync behind a failing run, so that findings and ledger rows go by that cause. The search then
 * adds the fsync to its runs, and any further failure has another cause.
 */
final class SyncCauses {
    /** A diagnosis that ends too soon would make a known bug red. Most take far less. */
    private static final Duration TIME_FOR_ONE_RUN = Duration.ofMinutes(5);
    /** After so many runs with a symptom that no fsync prevents, its further runs are not examined. */
    private static final int MAX_MISSES = 4;

    private final HuntState hunt;
    private final Case c;
    private final RunPool pool;
    private final Map<CallSite, String> unknownCauses = new LinkedHashMap<>();
    private final Map<String, String> causesByKind = new LinkedHashMap<>();
    private final Multiset<String> misses = HashMultiset.create();
    private final Stopwatch spent = Stopwatch.createUnstarted();

    SyncCauses(HuntState hunt, RunPool pool) {
        this.hunt = hunt;
        this.pool = pool;
        c = hunt.c;
    }

    /** The kinds of change that all causes so far lack a sync for, apart from the given cause. */
    synchronized List<String> syncsExcept(String cause) {
        return causesByKind.keySet().stream()
                .filter(kind -> !causesByKind.get(kind).equals(cause))
                .toList();
    }

    Order repaired(Order order) {
        return order.with(order.edits().syncing(syncsExcept("")));
    }

    /** Whether {@link #diagnose} would examine the run. Any thread may ask. */
    synchronized boolean suspects(Run run) {
        return failureOf(run)
                .filter(failed -> misses.count(titleOf(failed)) < MAX_MISSES)
                .isPresent();
    }

    private Optional<FailedRun> failureOf(Run run) {
        // a further run would overwrite the inspected files, and needs a warm-up that has finished
        if (c.options().simulation().inspects() || run.report().problem().isPresent()) return Optional.empty();
        return run.occurrences().stream()
                .findFirst()
                .filter(it -> it.script().repetition().rounds() == 1 && DiskSetting.losesPower(it.script()))
                .map(occurrence -> new FailedRun(run, occurrence));
    }

    private static String titleOf(FailedRun failed) {
        return Signature.title(failed.occurrence().finding());
    }

    /** The time that diagnoses have taken so far. */
    long spentMs() {
        return spent.elapsed().toMillis();
    }

    /** Returns one run for each missing fsync, whose findings name it, or else the given run. */
    List<Run> diagnose(Run run) {
        if (!suspects(run)) return List.of(run);
        FailedRun failed = failureOf(run).orElseThrow();
        c.progress(run.name() + " has failed with " + titleOf(failed) + "; looking for a missing fsync");
        List<Run> named = new ArrayList<>();
        spent.start();
        try {
            hunt.unlessInterrupted(() -> named.addAll(failed.isEditable() ? causesOf(failed) : causesOfCopy(failed)));
        } finally {
            spent.stop();
        }
        if (named.isEmpty()) return missed(failed);
        boolean isReplaced = named.stream().noneMatch(it -> it.name().equals(run.name()));
        if (isReplaced && failed.isEditable()) pool.discard(run);
        return named;
    }

    /** The warm-up cannot be changed, so a run with its steps and symptom stands in for it. */
    private List<Run> causesOfCopy(FailedRun warmUp) {
        Optional<FailedRun> copy = examination(warmUp).copy();
        List<Run> named = copy.map(this::causesOf).orElse(List.of());
        copy.map(FailedRun::run)
                .filter(run -> named.stream().noneMatch(it -> it.name().equals(run.name())))
                .ifPresent(pool::discard);
        return named;
    }

    private List<Run> causesOf(FailedRun failed) {
        Run run = failed.run();
        Optional<Run> repeat = asRepeat(run);
        if (repeat.isPresent()) return List.of(repeat.get());
        MissingSyncs.Causes causes = examination(failed).missingSyncs();
        causes.advice().forEach((kind, lines) -> hunt.cases.keepAdvice(MissingSyncs.causeOf(kind), lines));
        List<LostChange> decisive = causes.changes();
        Map<CallSite, List<LostChange>> bySite = bySite(decisive);
        List<Run> named = new ArrayList<>();
        bySite.forEach((site, own) -> {
            Run alone = bySite.size() == 1 ? run : withOnlyOneCause(run, own, decisive);
            if (alone.occurrences().isEmpty()) pool.discard(alone);
            else named.add(named(alone, site, own));
        });
        return named;
    }

    /**
     * One run shows whether an earlier finding's fsync prevents the failure. It may pass by luck, so this does not
     * suffice for a cause of the ledger.
     */
    private Optional<Run> asRepeat(Run run) {
        List<String> lacking = unknownCauses.values().stream()
                .filter(cause -> !run.order().edits().addedSyncs().containsAll(kindsOf(cause)))
                .toList();
        if (lacking.isEmpty()) return Optional.empty();
        Run again = RunPool.await(pool.submit(repaired(run.order()), _ -> false));
        if (!again.hasPassed()) {
            pool.discard(again);
            return Optional.empty();
        }
        if (lacking.size() > 1) return Optional.of(again);
        return Optional.of(run.withFindings(finding -> finding.withCause(lacking.getFirst(), finding.known())));
    }

    private List<String> kindsOf(String cause) {
        return List.copyOf(Maps.filterValues(causesByKind, cause::equals).keySet());
    }

    private Examination examination(FailedRun failed) {
        Duration limit = hunt.times.withinLimit(TIME_FOR_ONE_RUN);
        return new Examination(failed, pool, c::elapsedMs, c.elapsedMs() + limit.toMillis());
    }

    private synchronized List<Run> missed(FailedRun failed) {
        misses.add(titleOf(failed));
        return List.of(failed.run());
    }

    /** Several system calls may make one kind of change, and the first then stands for them. */
    private static Map<CallSite, List<LostChange>> bySite(List<LostChange> changes) {
        Map<String, CallSite> sitesByKind = new HashMap<>();
        changes.forEach(it -> sitesByKind.putIfAbsent(it.kind(), it.site()));
        return changes.stream()
                .collect(Collectors.groupingBy(
                        it -> sitesByKind.get(it.kind()), LinkedHashMap::new, Collectors.toList()));
    }

    private Run withOnlyOneCause(Run run, List<LostChange> own, List<LostChange> all) {
        List<String> others =
                LostChange.kindsOf(all.stream().filter(it -> !own.contains(it)).toList());
        return RunPool.await(pool.submit(run.order().with(run.order().edits().syncing(others)), _ -> true));
    }

    /** The run's findings are known only if the ledger has each kind of change that the site has left unsynced. */
    private synchronized Run named(Run run, CallSite site, List<LostChange> changes) {
        Occurrence first = run.occurrences().getFirst();
        Circumstances circumstances = first.script().circumstances();
        Function<LostChange, Optional<String>> inLedger = change -> change.enclosingKinds().stream()
                .map(MissingSyncs::causeOf)
                .filter(name -> judged(first.finding(), name, circumstances).known())
                .findFirst();
        String cause = changes.stream()
                .filter(change -> inLedger.apply(change).isEmpty())
                .findFirst()
                .map(change -> unknownCauses.computeIfAbsent(site, _ -> MissingSyncs.causeOf(change.kind())))
                .orElseGet(() -> inLedger.apply(changes.getFirst()).orElseThrow());
        // a cause that returns under another file name needs the sync for all such files
        boolean hasReturned = causesByKind.containsValue(cause)
                && !causesByKind.containsKey(changes.getFirst().kind());
        for (LostChange change : changes)
            causesByKind.putIfAbsent((hasReturned ? change.widened() : change).kind(), cause);
        return run.withFindings(finding -> finding.known() ? finding : judged(finding, cause, circumstances));
    }

    private Finding judged(Finding finding, String cause, Circumstances circumstances) {
        Symptom symptom = finding.symptom().withCalls(cause);
        return finding.withCause(cause, c.ledger().excuses(finding.check(), symptom, finding.failure(), circumstances));
    }
}
