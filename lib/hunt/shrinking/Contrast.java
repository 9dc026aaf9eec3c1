package hunt.shrinking;

import hunt.clusters.LogLevels;
import hunt.finding.Edits;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import hunt.runs.Run;
import hunt.runs.RunLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nearest passing run, which lacks one fault or preemption, and says what only the failing run has. */
record Contrast(FailedRun failed, SeededTrials trials, RunLog.Observations ofFailure) {
    private static final int MAX_OMISSIONS = 4;
    private static final int MAX_DIFFERENCES = 5;

    /** The run is unchanged until this time. */
    private record Omission(String what, long atMs, Edits edits) {}

    /** The lines for a reader, and the events of the passing run around the story's turning point. */
    record Result(List<String> cause, List<StoryEvent> ofPassingRun) {
        static final Result NONE = new Result(List.of(), List.of());
    }

    /** There is none if each omission up to the decisive moment still fails. */
    Result find(long decisiveMs, long focusMs) {
        if (!failed.isEditable()) return Result.NONE;
        List<Omission> omissions = Stream.concat(ofFaults(), ofHolds(decisiveMs))
                .filter(omission -> omission.atMs <= decisiveMs)
                .sorted(Comparator.comparingLong(Omission::atMs).reversed())
                .limit(MAX_OMISSIONS)
                .toList();
        List<Run> ended = trials.untilPass(omissions.stream()
                .map(it -> failed.observed(SeededTrials.recordingAround(it.edits, focusMs)))
                .toList());
        if (ended.isEmpty() || !ended.getLast().hasPassed()) return Result.NONE;
        Omission decisive = omissions.get(ended.size() - 1);
        List<String> lines = new ArrayList<>();
        lines.add("cause: without %s at %s, the run passes; the two runs are identical until then"
                .formatted(decisive.what, story().clock(decisive.atMs)));
        lines.addAll(differences(ended.getLast(), decisive.atMs));
        return new Result(lines, eventsOf(ended.getLast(), focusMs));
    }

    private static List<StoryEvent> eventsOf(Run passing, long focusMs) {
        Stream<StoryEvent> steps = passing.log().steps().stream()
                .filter(RunLog.Step::isFault)
                .map(step -> StoryEvent.at(
                        step.atMs(), List.of(), StoryEvent.Kind.PASSING_NOTE, Reproduction.shown(step.text())));
        Stream<StoryEvent> details = SeededTrials.detailsOf(passing, focusMs).stream()
                .filter(event -> event.kind() == StoryEvent.Kind.MESSAGE && event.linksTwoNodes())
                .map(event -> event.as(StoryEvent.Kind.PASSING_MESSAGE));
        return Stream.concat(steps, details).toList();
    }

    private Story story() {
        return failed.occurrence().story();
    }

    private Stream<Omission> ofFaults() {
        return failed.run().log().steps().stream()
                .filter(RunLog.Step::isFault)
                .map(step -> new Omission(
                        "`" + Reproduction.shown(step.text()) + "`",
                        step.atMs(),
                        failed.edits().skipping(List.of(step.number()))));
    }

    /** Only those that last until the decisive moment, since a run may have hundreds. */
    private Stream<Omission> ofHolds(long decisiveMs) {
        return failed.run().log().holds().stream()
                .filter(hold -> hold.period().toMs() >= decisiveMs)
                .map(hold -> new Omission(
                        "the preemption in " + hold.place(),
                        hold.period().fromMs(),
                        failed.edits().dropping(List.of(hold.id()))));
    }

    /** Warnings go first, and then what comes soonest after the two runs part. */
    private List<String> differences(Run passing, long partedMs) {
        Set<String> usual = passing.log().observed().activities().stream()
                .map(RunLog.Activity::kind)
                .collect(Collectors.toSet());
        List<String> lines = ofFailure.activities().stream()
                .filter(it -> it.atMs() >= partedMs && it.atMs() <= story().endMs() && !usual.contains(it.kind()))
                .sorted(Comparator.comparing(it -> !LogLevels.isWarning(it.text())))
                .limit(MAX_DIFFERENCES)
                .sorted(Comparator.comparingLong(RunLog.Activity::atMs))
                .map(it -> "  " + story().clock(it.atMs()) + "  " + it.node() + " " + it.text())
                .toList();
        return lines.isEmpty()
                ? List.of("both runs have the same kinds of log lines and file names")
                : Stream.concat(Stream.of("only in the failing run:"), lines.stream())
                        .toList();
    }
}
