package hunt;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import kit.Case;
import kit.Observation;
import search.Choices;

/** What has happened to one cluster, from its start to its end. It reports findings and undecided rounds at once. */
final class ClusterRun {
    private final Case c;
    private final String name;
    private final Choices settings;
    private final Coverage coverage;
    private final Findings allFindings;
    private final ClusterFiles files;
    private final List<Round> rounds = new CopyOnWriteArrayList<>();
    private final List<Observation.Finding> findings = new CopyOnWriteArrayList<>();
    private volatile int nodes = 1;
    private volatile boolean undecided;
    private volatile boolean late;

    ClusterRun(Case c, String name, Choices settings, Coverage coverage, Findings allFindings) {
        this.c = c;
        this.name = name;
        this.settings = settings;
        this.coverage = coverage;
        this.allFindings = allFindings;
        files = new ClusterFiles(c, name);
    }

    String name() {
        return name;
    }

    Choices settings() {
        return settings;
    }

    Coverage coverage() {
        return coverage;
    }

    ClusterFiles files() {
        return files;
    }

    List<Round> rounds() {
        return List.copyOf(rounds);
    }

    List<Observation.Finding> findings() {
        return List.copyOf(findings);
    }

    /** The kinds of fault that hit in the round of this number; none if it did not run. */
    List<String> faultsThatHit(int round) {
        if (round < 1 || round > rounds.size()) return List.of();
        return rounds.get(round - 1).steps().stream()
                .filter(TakenStep::hasHit)
                .map(taken -> taken.step().name())
                .toList();
    }

    void roundBegins(Round round, int nodeCount) {
        if (!rounds.isEmpty()) rounds.getLast().histories().clear(); // only those of the last round are saved
        rounds.add(round);
        nodes = nodeCount;
    }

    /** A cluster that failed to start has one empty round. */
    Script script() {
        List<Script.Part> parts = rounds.stream().map(Round::saved).toList();
        return new Script(settings.chosen(), parts.isEmpty() ? List.of(new Script.Part(Map.of(), List.of())) : parts);
    }

    /** Returns whether any of them is new. */
    boolean found(List<Observation.Finding> failed, boolean inRound) {
        findings.addAll(failed);
        if (!allFindings.add(
                failed, inRound ? Optional.of(script()) : Optional.empty(), nodes, name, !coverage.isShrinking()))
            return false;
        keepEvidence();
        if (!inRound) c.announce("that was outside a round, with the settings " + settings.chosen());
        announceFailpoints();
        if (DiskSetting.losesPower(script())) c.announce(DiskSetting.ext4Verdict(script()));
        return true;
    }

    /** Names the functions and crash points that were hit in the last round. */
    private void announceFailpoints() {
        if (rounds.isEmpty()) return;
        String places = rounds.getLast().steps().stream()
                .flatMap(TakenStep::places)
                .map(place -> "\n    " + place)
                .distinct()
                .collect(Collectors.joining());
        if (!places.isEmpty()) c.announce("the failpoints of that round:" + places);
    }

    /** A missed deadline may be a rare bug, so that no repetition makes up for it. Any other gap lacks only evidence. */
    void undecided(String reason, boolean missedDeadline) {
        undecided = true;
        late |= missedDeadline;
        if (coverage.isShrinking() && !missedDeadline) return; // too few steps may be left for a write
        coverage.undecided(name, reason);
        keepEvidence();
        c.announce("undecided, with the files " + name + "-*: " + reason);
    }

    private void keepEvidence() {
        files.keep(script(), nodes);
        if (!rounds.isEmpty()) files.saveHistories(rounds.getLast());
    }

    boolean isUndecided() {
        return undecided;
    }

    boolean isWorthRepeating() {
        return undecided && !late && findings.isEmpty();
    }
}
