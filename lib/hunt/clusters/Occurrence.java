package hunt.clusters;

import hunt.execution.RoundState;
import hunt.finding.Story;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kit.Finding;
import search.ScheduleStep;

/**
 * A finding in a round, with all that is needed to shrink and to report it.
 *
 * @param script without the steps that the failure has prevented
 * @param suspectStep the index of the step of the last round during which the bug probably struck
 * @param lastStep that of the last step that was taken
 * @param defaults of the settings and of the rounds' choices
 */
public record Occurrence(
        Finding finding,
        String cluster,
        Script script,
        Story story,
        int suspectStep,
        int lastStep,
        Map<String, String> defaults,
        Map<String, List<String>> offered) {
    static Occurrence of(Finding finding, ClusterRun run, StoryBuilder stories) {
        RoundState round = run.rounds().getLast();
        StoryBuilder.Draft draft = stories.build(finding, round);
        Map<String, String> defaults = run.settings().defaults();
        Map<String, List<String>> offered = run.settings().offered();
        for (RoundState each : run.rounds()) {
            defaults.putAll(each.choices().defaults());
            offered.putAll(each.choices().offered());
        }
        return new Occurrence(
                finding,
                run.name(),
                stepsThatRan(run),
                draft.story(),
                stepAt(round, draft.suspectMs()),
                stepAt(round, System.currentTimeMillis()),
                defaults,
                offered);
    }

    public Occurrence with(Story other) {
        return new Occurrence(finding, cluster, script, other, suspectStep, lastStep, defaults, offered);
    }

    public Occurrence with(Finding other) {
        return new Occurrence(other, cluster, script, story, suspectStep, lastStep, defaults, offered);
    }

    /** A step of a repeated round stays if any repetition ran it. */
    static Script stepsThatRan(ClusterRun run) {
        Script planned = run.script();
        List<RoundState> rounds = run.rounds();
        int[] counts = new int[planned.rounds().size()];
        for (int turn = 0; turn < rounds.size(); turn++) {
            int index = planned.indexAt(turn);
            counts[index] = Math.max(counts[index], 1 + stepAt(rounds.get(turn), System.currentTimeMillis()));
        }
        return planned.withRounds(IntStream.range(0, counts.length)
                .mapToObj(index -> cut(planned.rounds().get(index), counts[index]))
                .toList());
    }

    /** An armed fault keeps its await, without which it would seldom strike in a replay. */
    private static Script.Part cut(Script.Part round, int count) {
        List<ScheduleStep> steps = round.steps();
        boolean keepsAwait = count < steps.size() && StepSyntax.awaitsStrike(steps.get(count));
        return round.with(steps.subList(0, keepsAwait ? count + 1 : count));
    }

    private static int stepAt(RoundState round, long atMs) {
        return (int) round.steps().stream()
                        .filter(step -> step.wasReachedBy(atMs))
                        .count()
                - 1;
    }
}
