package hunt.coverage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import fault.kinds.Trait;
import hunt.Target;
import hunt.steps.FaultTraits;
import hunt.steps.Repertoire;
import hunt.steps.TakenStep;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import kit.UsageError;
import kit.text.Json;
import kit.verdict.PassRule;
import probe.FunctionCoverage;
import search.Choices;

/** What a hunt has done, and what it never reached. */
public final class Coverage {
    /** The situation that is possible wherever a cluster should elect leaders. */
    private static final String FAILOVER = "failover";

    private static final String NO_FAILOVER = "the leader was down, paused or cut off, and was never replaced."
            + " Either elections do not work, or the nodes bypass the faults. If elections are only slow, shorten"
            + " their timeout for hunts; if the primary is fixed, report no term";

    private static final String DATA_ELSEWHERE = "most power losses did not reach the server's data: it called no"
            + " fsync in its node's folder, and wrote nothing there or had other files open. Let it keep its data in"
            + " that folder, {data} in a YAML driver; if it keeps none, take power-loss out of its fault model";

    public final Requests requests = new Requests();
    public final AtomicInteger leaderChanges = new AtomicInteger();
    /** How often a store that holds elections kept a silenced leader for the longest wait. */
    public final AtomicInteger missedFailovers = new AtomicInteger();
    /** How often a node lost power whose data was not on its lossy disk. */
    public final AtomicInteger missedPowerLosses = new AtomicInteger();
    /** How often a power loss missed before its cluster had acknowledged any write. */
    public final AtomicInteger earlyPowerLosses = new AtomicInteger();
    /** The attempts that a replay has begun. */
    public final AtomicInteger attemptsBegun = new AtomicInteger();

    public final AtomicInteger attemptsPassed = new AtomicInteger();
    public final TimeProfile time = new TimeProfile(this::huntedMs);
    public final Pace pace;
    private final Map<String, Long> situations = new TreeMap<>();

    private final Map<String, Long> faults = new TreeMap<>();
    private final Map<String, String> leftOut = new LinkedHashMap<>();
    private final Map<String, Map<String, Integer>> choices = new TreeMap<>();
    private final Map<String, Boolean> assertions = new TreeMap<>();
    /** The reason for each undecided round, by its cluster. */
    private final Map<String, String> undecided = new LinkedHashMap<>();

    private final Set<String> settled = new HashSet<>();
    /** The faults that hit in a decided round. */
    private final Set<String> tested = new HashSet<>();

    private String functions = "";
    private boolean shrinking;
    private boolean embedded;
    private int nodes;
    private int clusters;
    private int rounds;
    private int decidedRounds;
    private volatile long firstServedMs = -1;

    public Coverage(Pace pace) {
        this.pace = pace;
    }

    /** For a replay that only asks whether a finding comes again. */
    public static Coverage ofShrinking(Pace pace) {
        var coverage = new Coverage(pace);
        coverage.shrinking = true;
        return coverage;
    }

    /** An empty one for a simulated run that follows on this warm-up. */
    public Coverage forRun() {
        var coverage = new Coverage(pace);
        coverage.requests.refusals.addServedOf(requests.refusals);
        return coverage;
    }

    /** The counts of a run that has ended. */
    public synchronized RunCoverage ofRun() {
        var totals = new RunCoverage.Totals(
                embedded,
                nodes,
                clusters,
                rounds,
                decidedRounds,
                leaderChanges.get(),
                missedFailovers.get(),
                missedPowerLosses.get(),
                earlyPowerLosses.get(),
                pace.measuredMs());
        return new RunCoverage(
                totals,
                requests.counts(),
                time.spentMs(),
                situations,
                faults,
                tested,
                leftOut,
                choices,
                assertions,
                unsettled());
    }

    /** Adds the simulated run of this name. The first one starts the time of the hunt. */
    public synchronized void merge(String name, RunCoverage run) {
        mergeTotals(run.totals());
        requests.merge(run.requests());
        time.merge(run.spentMs());
        run.situations().forEach((situation, count) -> situations.merge(situation, count, Long::sum));
        run.faults().forEach((kind, count) -> faults.merge(kind, count, Long::sum));
        tested.addAll(run.tested());
        leftOut.putAll(run.leftOut());
        leftOut.keySet().removeAll(faults.keySet());
        run.choices().forEach((choice, uses) -> uses.forEach((value, count) -> countChoice(choice, value, count)));
        run.assertions().forEach(this::assertionSeen);
        run.undecided().forEach(reason -> undecided.putIfAbsent(name, reason));
    }

    private void mergeTotals(RunCoverage.Totals totals) {
        if (firstServedMs < 0) firstServedMs = requests.elapsedMs();
        embedded |= totals.embedded();
        clusters += totals.clusters();
        rounds += totals.rounds();
        decidedRounds += totals.decidedRounds();
        leaderChanges.addAndGet(totals.leaderChanges());
        missedFailovers.addAndGet(totals.missedFailovers());
        missedPowerLosses.addAndGet(totals.missedPowerLosses());
        earlyPowerLosses.addAndGet(totals.earlyPowerLosses());
        if (totals.rounds() > 0) pace.add(totals.failoverMs());
    }

    public boolean isShrinking() {
        return shrinking;
    }

    public synchronized void clusterStarted(Target target, Repertoire repertoire) {
        embedded = target.isEmbedded();
        nodes = target.deployment().ids().size();
        if (clusters++ == 0) firstServedMs = requests.elapsedMs();
        repertoire.names().forEach(name -> faults.putIfAbsent(name, 0L));
        leftOut.putAll(repertoire.leftOut());
        leftOut.keySet().removeAll(faults.keySet());
    }

    public synchronized void leaveOut(String name, String reason) {
        leftOut.put(name, reason);
    }

    public synchronized boolean isOfLibrary() {
        return embedded;
    }

    /** All stores of a library have the same machine and size. A server's next cluster may allow more. */
    public synchronized boolean cannotHaveFaults() {
        return embedded && faults.isEmpty();
    }

    /** The time since the first cluster served. */
    public long huntedMs() {
        return firstServedMs < 0 ? 0 : requests.elapsedMs() - firstServedMs;
    }

    public synchronized void roundEnded(List<TakenStep> steps, Choices ofRound, boolean decided, Choices settings) {
        rounds++;
        if (decided) {
            decidedRounds++;
            steps.stream()
                    .filter(TakenStep::hasHit)
                    .forEach(taken -> tested.add(taken.step().name()));
        }
        for (Choices some : List.of(settings, ofRound))
            some.offered().forEach((name, values) -> {
                String chosen = "," + some.chosen().get(name) + ",";
                for (String value : values) countChoice(name, value, chosen.contains("," + value + ",") ? 1 : 0);
            });
    }

    private void countChoice(String name, String value, int uses) {
        choices.computeIfAbsent(name, _ -> new TreeMap<>()).merge(value, uses, Integer::sum);
    }

    public synchronized long faultsThatHit() {
        return sum(faults);
    }

    public synchronized void faultHit(String kind, long sinceMs) {
        faults.merge(kind, 1L, Long::sum);
        requests.markFault(kind, sinceMs);
    }

    /** An assertion of the server that has to be reached at some time. */
    public synchronized void assertionSeen(String message, boolean satisfied) {
        assertions.merge(message, satisfied, Boolean::logicalOr);
    }

    public synchronized <S extends Enum<S>> void situationsSeen(List<S> possible, List<S> witnessed) {
        possible.forEach(it -> situations.merge(it.toString(), witnessed.contains(it) ? 1L : 0L, Long::sum));
    }

    private String situationsReached() {
        return situations.values().stream().filter(count -> count > 0).count() + " of " + situations.size();
    }

    public synchronized void addUndecidedOf(Coverage replay) {
        undecided.putAll(replay.undecided);
    }

    public synchronized void functionsRan(FunctionCoverage coverage) {
        functions = coverage.summary();
    }

    public synchronized int rounds() {
        return rounds;
    }

    public synchronized void undecided(String cluster, String reason) {
        undecided.put(cluster, reason);
    }

    /** A repetition of the cluster's undecided round was decided. */
    public synchronized void settled(String cluster) {
        settled.add(cluster);
    }

    /** Those of these faults that could be drawn, and have not been tested. */
    public synchronized List<String> untested(List<String> named) {
        return named.stream()
                .filter(name -> faults.containsKey(name) && !tested.contains(name))
                .toList();
    }

    /** The rule for a PASS, with the facts so far and the faults that must hit. */
    public synchronized PassRule passRule(List<String> named) {
        var rule = new PassRule("rounds");
        for (int i = 0; i < decidedRounds; i++) rule.decided();
        unsettled().forEach(rule::undecided);
        requests.missingEvidence().ifPresent(rule::lacksEvidence);
        tested.forEach(rule::faultHit);
        for (String name : named)
            if (leftOut.containsKey(name)) rule.requireFault(name, "no " + name + ": " + leftOut.get(name));
            else rule.requireFault(name);
        return rule;
    }

    /** The rule for a search with these words of {@code --faults}. */
    public PassRule passRuleOfSearch(List<String> asked) {
        PassRule rule = passRule(Repertoire.named(asked));
        rule.requireAnyFault();
        boolean onlyInBackground = !tested.isEmpty() && tested.stream().allMatch(FaultTraits::isInBackground);
        if (onlyInBackground && Repertoire.named(asked).isEmpty())
            rule.lacksEvidence("only faults in the background hit the server");
        if (missedFailovers.get() > 0 && leaderChanges.get() == 0) rule.lacksEvidence(NO_FAILOVER);
        long hits = powerLossesThatHit();
        if (missedPowerLosses.get() > hits || (hits == 0 && earlyPowerLosses.get() > 0))
            rule.lacksEvidence(DATA_ELSEWHERE);
        return rule;
    }

    private synchronized long powerLossesThatHit() {
        return faults.keySet().stream()
                .filter(FaultTraits.named(Trait.LOSES_POWER))
                .mapToLong(faults::get)
                .sum();
    }

    public synchronized boolean hasUndecidedRound() {
        return !unsettled().isEmpty();
    }

    private List<String> unsettled() {
        return undecided.keySet().stream()
                .filter(cluster -> !settled.contains(cluster))
                .map(undecided::get)
                .toList();
    }

    public synchronized String headline() {
        String work = String.join(
                ", ",
                huntedMs() / 1000 + " s",
                counted(rounds, "round"),
                counted(sum(requests.served()), "operation"),
                counted(sum(faults), "fault"));
        return embedded ? work : work + ", " + counted(leaderChanges.get(), "leader change");
    }

    public static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The lines of the summary by their titles. */
    public synchronized Map<String, String> summary() {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("covered", headline() + ", " + counted(clusters, embedded ? "store" : "cluster") + "; " + outage());
        if (situations.containsKey(FAILOVER) && leaderChanges.get() == 0)
            lines.put("not tested", "elections, since the leader was never replaced");
        lines.put("operations", counts(requests.served()) + "; " + requests.failed() + " requests failed");
        lines.put("checked", counts(requests.checked()));
        lines.put("faults", counts(faults));
        if (!situations.isEmpty()) lines.put("situations", situationsReached());
        lines.put("functions", functions);
        lines.put("time", time.summary());
        lines.put("settings", String.join(" ", settings(true)));
        lines.put("never reached", String.join(", ", neverReached()));
        Map<String, String> byReason = new LinkedHashMap<>();
        leftOut.forEach((name, reason) -> byReason.merge(reason, name, (a, b) -> a + ", " + b));
        lines.put(
                "left out",
                byReason.entrySet().stream()
                        .map(it -> it.getValue() + " (" + it.getKey() + ")")
                        .collect(Collectors.joining("; ")));
        lines.put(
                "undecided",
                undecided.keySet().stream()
                        .map(cluster -> cluster + (settled.contains(cluster) ? " (decided when repeated)" : ""))
                        .collect(Collectors.joining(", ")));
        lines.values().removeIf(String::isEmpty);
        return lines;
    }

    /** Without a change of leader, the pace is that of restarts, or of a wait that timed out. */
    private String outage() {
        if (embedded) return "restart " + pace.measuredMs() + " ms";
        return leaderChanges.get() == 0 ? "no failover" : "failover " + pace.measuredMs() + " ms";
    }

    public static String counts(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .filter(it -> it.getValue() > 0)
                .map(it -> it.getKey() + " " + it.getValue())
                .collect(Collectors.joining(", "));
    }

    private List<String> settings(boolean reached) {
        List<String> all = new ArrayList<>();
        choices.forEach((name, uses) -> {
            List<String> values = uses.keySet().stream()
                    .filter(value -> (uses.get(value) > 0) == reached)
                    .toList();
            if (!values.isEmpty()) all.add(name + "=" + String.join("|", values));
        });
        return all;
    }

    private List<String> neverReached() {
        List<String> all = new ArrayList<>();
        for (Map<String, Long> counts : List.of(faults, requests.served(), requests.checked(), situations))
            counts.keySet().stream().filter(name -> counts.get(name) == 0).forEach(all::add);
        all.addAll(settings(false));
        assertions.keySet().stream()
                .filter(message -> !assertions.get(message))
                .forEach(message -> all.add("assertion '" + message + "'"));
        return all;
    }

    /** The content of {@code hunt.json} (docs/reference/hunts.md#files). */
    public synchronized ObjectNode json() {
        ObjectNode json = Json.MAPPER
                .createObjectNode()
                .put("huntedMs", huntedMs())
                .put("clusters", clusters)
                .put("attemptsBegun", attemptsBegun.get())
                .put("attemptsPassed", attemptsPassed.get())
                .put("rounds", rounds)
                .put("leaderChanges", leaderChanges.get())
                .put("failoverMs", pace.failoverMs());
        json.set("operations", Json.MAPPER.valueToTree(requests.served()));
        json.set("checked", Json.MAPPER.valueToTree(requests.checked()));
        json.set("faults", Json.MAPPER.valueToTree(faults));
        json.set("situations", Json.MAPPER.valueToTree(situations));
        json.set("choices", Json.MAPPER.valueToTree(choices));
        json.set("undecided", Json.MAPPER.valueToTree(undecided));
        json.set("summary", Json.MAPPER.valueToTree(summary()));
        json.set("slices", requests.slices());
        return json;
    }

    public synchronized void requireKnownChoices(Set<String> names) {
        requireKnownChoices(names, choices.keySet());
    }

    public static void requireKnownChoices(Set<String> names, Set<String> known) {
        for (String name : names)
            if (!known.contains(name)) throw new UsageError("this hunt has no setting '" + name + "'; it has " + known);
    }
}
