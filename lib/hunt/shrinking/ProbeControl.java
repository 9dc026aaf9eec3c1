package hunt.shrinking;

import hunt.clusters.ClusterRun;
import hunt.clusters.Clusters;
import hunt.clusters.Findings;
import hunt.coverage.Pace;
import hunt.finding.WithoutProbes;
import hunt.signals.ServerSignals;
import hunt.steps.FaultTraits;
import hunt.steps.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import kit.Case;
import kit.Finding;
import kit.verdict.Blame;
import kit.verdict.TimingAdapter;
import org.apache.commons.lang3.StringUtils;

/** Replays crashes, errors and hangs without probes, which change a process and may have caused them. */
public final class ProbeControl {
    /** For all findings of a hunt. */
    public static final Duration BUDGET = Duration.ofMinutes(2);

    private static final int ATTEMPTS = 3;
    private static final int SEEDS = 10;
    private static final Set<String> CRASHES_AND_ERRORS = Set.of(
            Blame.CRASHED,
            ServerSignals.REPORTS_NO_BUG,
            ServerSignals.ASSERTIONS_HOLD,
            "recovery.opens",
            "requests.succeed");

    private final Case c;
    private final Clusters clusters;
    private final Findings findings;
    private final Pace pace;
    private final Map<String, WithoutProbes> resultsByTitle = new HashMap<>();
    /** The findings of one round share their replays. */
    private final Map<Script, List<ClusterRun>> replays = new HashMap<>();

    public ProbeControl(Case c, Clusters clusters, Findings findings, Pace pace) {
        this.c = c;
        this.clusters = clusters;
        this.findings = findings;
        this.pace = pace;
    }

    public static boolean isCrashOrError(Finding finding) {
        return isCrashOrError(finding.check());
    }

    private static boolean isCrashOrError(String check) {
        String id = StringUtils.substringAfter(check, "/");
        return CRASHES_AND_ERRORS.contains(id) || TimingAdapter.isTimingId(id);
    }

    /** Makes the case INCONCLUSIVE if the probes may have caused each of its findings. */
    public static void conclude(Case c, Findings findings, Predicate<Findings.Group> isUnconfirmed) {
        if (findings.unknown().isEmpty() || !findings.unknown().stream().allMatch(isUnconfirmed)) return;
        for (String check : c.unexpected())
            if (isCrashOrError(check))
                c.leaveUndecided(
                        check, "unconfirmed, since Casebook's probes may have caused it: hunt with --no-probes");
    }

    /** Whether the script holds threads or skips time. */
    public static boolean hasDelays(Script script) {
        return script.steps().stream().anyMatch(FaultTraits::delaysThreads);
    }

    /** The control of a simulated finding: first without any probe or delay, and then with the delays alone. */
    public static WithoutProbes underSeeds(Script script, boolean hadProbes, SeededTrials trials, Duration budget) {
        long endMs = trials.host().elapsedMs() + budget.toMillis();
        trials.endAt(endMs, endMs);
        Script unprobed = Simplification.withoutFailpoints(script);
        SeededTrials.Outcome plain = trySeeds(Simplification.withoutDelays(unprobed), trials);
        if (plain.failed().isPresent()) return WithoutProbes.RECURRED;
        if (!hadProbes) return plain.passes() > 0 ? WithoutProbes.NEEDS_DELAYS : WithoutProbes.NOT_NEEDED;
        if (hasDelays(unprobed) && trySeeds(unprobed, trials).failed().isPresent()) return WithoutProbes.NEEDS_DELAYS;
        return conclusion(script, false, plain.passes() > 0);
    }

    private static SeededTrials.Outcome trySeeds(Script script, SeededTrials trials) {
        SeededTrials.Outcome outcome = trials.search(trials.seeded(List.of(script), SEEDS));
        outcome.failed().ifPresent(trials::discard);
        return outcome;
    }

    public WithoutProbes resultOf(Findings.Group group) {
        boolean isNeeded = clusters.scriptUnderProbes(group.cluster()).isPresent() && isCrashOrError(group.first());
        return isNeeded
                ? resultsByTitle.getOrDefault(group.title(), WithoutProbes.UNDECIDED)
                : WithoutProbes.NOT_NEEDED;
    }

    /** Decides on a finding by the given time of the case. A shrink may have seen it without probes already. */
    public void decide(Findings.Group group, Optional<Reproduction> best, long endMs) {
        String cluster = best.map(it -> it.occurrence().cluster()).orElse(group.cluster());
        WithoutProbes result = clusters.scriptUnderProbes(cluster)
                .map(script -> replay(group, best.map(Reproduction::script).orElse(script), endMs))
                .orElse(WithoutProbes.RECURRED);
        resultsByTitle.put(group.title(), result);
        c.announce(result.announcement(group.title()));
    }

    private WithoutProbes replay(Findings.Group group, Script script, long endMs) {
        Script plain = Simplification.withoutFailpoints(script);
        var trials = new Trials(c, clusters, findings, plain);
        List<ClusterRun> runs = replays.computeIfAbsent(plain, _ -> new ArrayList<>());
        findings.seek(group.first(), Duration.ofMillis(endMs - c.elapsedMs()));
        long halfTimeMs = (c.elapsedMs() + endMs) / 2; // further findings need time, too
        for (int i = runs.size(); i < ATTEMPTS && !showsFinding(runs) && c.elapsedMs() < halfTimeMs; i++) {
            Optional<ClusterRun> run = trials.once(plain, pace, () -> c.elapsedMs() >= halfTimeMs);
            run.ifPresent(runs::add);
            run.ifPresent(ClusterRun::discardEvidence);
        }
        return conclusion(script, showsFinding(runs), runs.stream().anyMatch(Trials::hasPassed));
    }

    private static WithoutProbes conclusion(Script script, boolean hasRecurred, boolean hasPassed) {
        if (hasRecurred) return WithoutProbes.RECURRED;
        if (!hasPassed) return WithoutProbes.UNDECIDED;
        return script.hasFailpoints() ? WithoutProbes.GONE_WITHOUT_FAILPOINTS : WithoutProbes.GONE;
    }

    private boolean showsFinding(List<ClusterRun> runs) {
        return runs.stream().flatMap(run -> run.findings().stream()).anyMatch(findings::isSought);
    }
}
