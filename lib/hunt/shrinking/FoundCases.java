package hunt.shrinking;

import hunt.clusters.Findings;
import hunt.corpus.HuntMemory;
import hunt.finding.WithoutProbes;
import hunt.steps.DiskSetting;
import hunt.steps.Script;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import kit.Case;
import kit.text.Secrets;

/** Keeps the best known steps and the control of each finding, and writes its files after each change. */
public final class FoundCases {
    /** The steps of a cluster or run with a finding, by its name, if its nodes had probes. */
    public Function<String, Optional<Script>> scriptUnderProbes = _ -> Optional.empty();

    private final Case c;
    private final Findings findings;
    private final HuntMemory memory;
    private final String huntId;
    private final Map<String, Reproduction> bestByTitle = new ConcurrentHashMap<>();
    private final Map<String, WithoutProbes> controlsByTitle = new ConcurrentHashMap<>();

    private final Map<String, List<String>> adviceByCause = new ConcurrentHashMap<>();

    public FoundCases(Case c, Findings findings, HuntMemory memory, String huntId) {
        this.c = c;
        this.findings = findings;
        this.memory = memory;
        this.huntId = huntId;
    }

    public void save(Findings.Group group, Reproduction reproduction) {
        List<String> advice = adviceByCause.getOrDefault(group.first().symptom().calls(), List.of());
        Reproduction advised = reproduction.withAdvice(advice);
        bestByTitle.put(group.title(), advised);
        writerOf(group).write(advised);
    }

    /** The search has found this about a cause. It is shown until a shrink finds the same for its own run. */
    public void keepAdvice(String cause, List<String> lines) {
        adviceByCause.putIfAbsent(cause, lines.stream().map(Secrets::mask).toList());
    }

    void saveControl(Findings.Group group, WithoutProbes result) {
        controlsByTitle.put(group.title(), result);
        best(group).ifPresent(writerOf(group)::write);
    }

    /** Makes a finding a further symptom in the report of another. Later findings move up to its number. */
    public void merge(Findings.Group symptom, Findings.Group cause) {
        findings.replayable().stream()
                .dropWhile(it -> !it.equals(symptom))
                .forEach(it -> writerOf(it).delete());
        bestByTitle.remove(symptom.title());
        findings.merge(symptom, cause);
        findings.replayable().forEach(it -> best(it).ifPresent(writerOf(it)::write));
        c.announce(symptom.title() + " has the same cause as " + cause.title());
    }

    public Script scriptOf(Findings.Group group) {
        return best(group).orElseThrow().script();
    }

    /** Empty for a finding without steps of its own. */
    Optional<Reproduction> best(Findings.Group group) {
        return Optional.ofNullable(bestByTitle.get(group.title()));
    }

    WithoutProbes controlOf(Findings.Group group) {
        boolean isNeeded = ProbeControl.isCrashOrError(group.first().check())
                && scriptUnderProbes.apply(group.cluster()).isPresent();
        return controlsByTitle.getOrDefault(
                group.title(), isNeeded ? WithoutProbes.UNDECIDED : WithoutProbes.NOT_NEEDED);
    }

    private FoundCase writerOf(Findings.Group group) {
        return new FoundCase(
                c,
                group,
                findings.replayable().indexOf(group) + 1,
                findings.symptomsOf(group),
                memory,
                huntId,
                controlOf(group));
    }

    /** Its steps, and the command that replays them. */
    public String describe(Findings.Group group) {
        return writerOf(group).announcement(best(group).orElseThrow());
    }

    public void announce(Findings.Group group) {
        c.announce((findings.replayable().size() > 1 ? group.title() + ": " : "") + describe(group));
        best(group)
                .map(Reproduction::script)
                .filter(DiskSetting::losesPower)
                .ifPresent(script -> c.announce(DiskSetting.ext4Verdict(script)));
    }

    public void announceUnshrunk(Findings.Group group) {
        c.announce(
                "met while shrinking: " + group.title() + "; " + writerOf(group).instructions());
    }

    /** Makes the case INCONCLUSIVE if the probes may have caused each of its findings. */
    public void doubtUnconfirmed() {
        List<Findings.Group> unknown = findings.unknown();
        if (unknown.isEmpty()
                || !unknown.stream().allMatch(group -> controlOf(group).isUnconfirmed())) return;
        for (String check : c.unexpected())
            if (ProbeControl.isCrashOrError(check))
                c.leaveUndecided(
                        check, "unconfirmed, since Casebook's probes may have caused it: hunt with --no-probes");
    }
}
