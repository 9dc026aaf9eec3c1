package hunt.shrinking;

import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import hunt.clusters.Occurrence;
import hunt.steps.Expectation;
import hunt.steps.FaultTraits;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import probe.NodeProbe;
import search.ScheduleStep;

/** The scripts that may reproduce a finding, the shortest first. */
final class Suspects {
    private static final String WIDE_HOLD_MS = "300";

    private Suspects() {}

    static List<Script> of(Occurrence found) {
        Script whole = found.script();
        List<ScheduleStep> taken = whole.rounds().getLast().steps();
        Script episode = whole.withOnly(episodeAt(taken, found.suspectStep()));
        Script suspect = found.finding().check().endsWith("/faults.leave-no-leak") ? episode : withoutSeries(episode);
        return Stream.of(
                        Simplification.apply(Simplification.ofWorkloads(found), suspect),
                        suspect,
                        whole.withOnly(episodeAt(taken, found.lastStep())),
                        whole.withOnly(taken),
                        whole,
                        widened(suspect))
                .map(script -> Simplification.apply(List.of(), script))
                .distinct()
                .toList();
    }

    /** One fault replaces each series that looks for leaks, since a replay repeats its steps anyway. */
    static Script withoutSeries(Script script) {
        return script.withOnly(script.body().stream()
                .flatMap(step -> Expectation.of(step).equals(Optional.of(Expectation.NO_LEAK))
                        ? Stream.of(StepSyntax.fault(step), ScheduleStep.of("recover"))
                        : Stream.of(step))
                .toList());
    }

    private static List<ScheduleStep> episodeAt(List<ScheduleStep> steps, int step) {
        List<List<ScheduleStep>> episodes = episodes(steps);
        return episodes.isEmpty() ? List.of() : episodes.get(indexOfEpisode(episodes, step));
    }

    /** That of the last episode with a fault that had begun by this step, or else 0. */
    static int indexOfEpisode(List<List<ScheduleStep>> episodes, int step) {
        int found = 0;
        int start = 0;
        for (int i = 0; i < episodes.size() && start <= step; i++) {
            if (!StepSyntax.faultsOf(episodes.get(i)).isEmpty()) found = i;
            start += episodes.get(i).size();
        }
        return found;
    }

    /** Splits steps after each heal of all faults, and the awaits that follow it. */
    static List<List<ScheduleStep>> episodes(List<ScheduleStep> steps) {
        List<List<ScheduleStep>> episodes = new ArrayList<>();
        boolean healed = false;
        for (int i = 0; i < steps.size(); i++) {
            ScheduleStep step = steps.get(i);
            if (episodes.isEmpty() || (healed && !beginsWithAwait(steps.subList(i, steps.size())))) {
                episodes.add(new ArrayList<>());
                healed = false;
            }
            episodes.getLast().add(step);
            healed |= step.toString().equals("recover");
        }
        return episodes;
    }

    /** Faults in the background belong to the wait that they precede. */
    private static boolean beginsWithAwait(List<ScheduleStep> steps) {
        return steps.stream()
                .dropWhile(StepSyntax::isInBackground)
                .limit(1)
                .anyMatch(step -> step.name().equals("await"));
    }

    /** Each crash first holds a thread at a function. A replay that fails then names that function. */
    static Script widened(Script script) {
        return script.withOnly(script.body().stream().flatMap(Suspects::widened).toList());
    }

    private static Stream<ScheduleStep> widened(ScheduleStep step) {
        List<String> words = new ArrayList<>(step.arguments());
        if (FaultKinds.needsProbe(step.name()) && FaultTraits.disables(step.name())) {
            words.set(words.size() - 1, WIDE_HOLD_MS);
            return Stream.of(new ScheduleStep(step.name(), words));
        }
        words.addAll(List.of(NodeProbe.ANY, "1", WIDE_HOLD_MS));
        return FaultKinds.ALL.stream()
                .filter(kind -> kind.has(Trait.DISABLES_NODE)
                        && kind.description().plainKind().equals(Optional.of(step.name())))
                .findFirst()
                .map(kind -> Stream.of(new ScheduleStep(kind.name(), words), ScheduleStep.parse("await failpoint")))
                .orElse(Stream.of(step));
    }
}
