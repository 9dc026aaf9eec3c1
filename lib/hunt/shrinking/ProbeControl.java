package hunt.shrinking;

import hunt.clusters.Findings;
import hunt.finding.WithoutProbes;
import hunt.signals.ServerSignals;
import hunt.steps.FaultTraits;
import hunt.steps.Script;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import kit.Case;
import kit.verdict.Blame;
import kit.verdict.TimingAdapter;
import org.apache.commons.lang3.StringUtils;

/** Replays a crash, an error or a hang without the probes and delays that change a process, and may have caused it. */
public record ProbeControl(Case c, FoundCases cases, Trials trials) {
    /** For all findings of a hunt. */
    public static final Duration BUDGET = Duration.ofMinutes(2);

    private static final Set<String> CRASHES_AND_ERRORS = Set.of(
            Blame.CRASHED,
            ServerSignals.REPORTS_NO_BUG,
            ServerSignals.ASSERTIONS_HOLD,
            "recovery.opens",
            "requests.succeed");

    static boolean isCrashOrError(String check) {
        String id = StringUtils.substringAfter(check, "/");
        return CRASHES_AND_ERRORS.contains(id) || TimingAdapter.isTimingId(id);
    }

    /** Whether the script holds threads or skips time. */
    static boolean hasDelays(Script script) {
        return script.steps().stream().anyMatch(FaultTraits::delaysThreads);
    }

    /** Decides by the given time of the case. A shrink may have seen the finding without probes already. */
    public void decide(Findings.Group group, long endMs) {
        Optional<Reproduction> best = cases.best(group);
        Optional<Script> probed = cases.scriptUnderProbes.apply(
                best.map(it -> it.occurrence().cluster()).orElse(group.cluster()));
        Optional<Script> script = best.map(Reproduction::script).or(() -> probed);
        if (script.isEmpty() || !isCrashOrError(group.first().check())) return;
        boolean isSuspect = probed.isPresent() || hasDelays(script.get());
        if (!isSuspect && !cases.controlOf(group).isUnconfirmed()) return;
        WithoutProbes result = isSuspect ? replay(script.get(), probed.isPresent(), endMs) : WithoutProbes.RECURRED;
        cases.saveControl(group, result);
        if (result != WithoutProbes.NOT_NEEDED) c.announce(result.announcement(group.title()));
    }

    /** First without any probe or delay, and then with the delays alone. */
    private WithoutProbes replay(Script script, boolean hadProbes, long endMs) {
        Script unprobed = Simplification.withoutFailpoints(script);
        Trials.Answer plain = control(Simplification.withoutDelays(unprobed), endMs);
        if (plain == Trials.Answer.FAILED) return WithoutProbes.RECURRED;
        if (!hadProbes) return plain == Trials.Answer.PASSED ? WithoutProbes.NEEDS_DELAYS : WithoutProbes.NOT_NEEDED;
        if (hasDelays(unprobed) && control(unprobed, endMs) == Trials.Answer.FAILED) return WithoutProbes.NEEDS_DELAYS;
        if (plain == Trials.Answer.UNDECIDED) return WithoutProbes.UNDECIDED;
        return script.hasFailpoints() ? WithoutProbes.GONE_WITHOUT_FAILPOINTS : WithoutProbes.GONE;
    }

    /** It starts runs for half of the time that is left, since further findings need time, too. */
    private Trials.Answer control(Script script, long endMs) {
        return trials.control(script, new Trials.Limit(Duration.ofMillis((endMs - c.elapsedMs()) / 2), endMs));
    }
}
