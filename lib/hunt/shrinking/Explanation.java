package hunt.shrinking;

import hunt.finding.Rate;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import hunt.runs.RunLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.FailureKind;
import kit.Finding;
import kit.text.Secrets;
import kit.verdict.Blame;

/** Says when and by what a simulated failure was decided, and adds the messages and threads of that moment to its story. */
record Explanation(Story story, List<String> cause, List<String> remarks) {
    private static final int BRANCHES = 8;

    /** Fewer failing branches may be luck. */
    private static final int LEAST_BRANCHES = 6;

    private static final double CLEAR_RISE = 0.5;
    private static final String DEFINITION =
            "a branch repeats the run up to a time, and goes on with other delays and orders of threads";

    /** The runnable gives the trials more time, for the runs that find the cause and record the details. */
    static Explanation of(FailedRun failed, SeededTrials trials, Runnable beforeRecording) {
        Story story = failed.occurrence().story();
        Branches branches = trials.branchesOf(failed);
        Optional<Branches.Moment> inevitable = branches.inevitable(BRANCHES);
        Optional<Branches.Moment> likely = branches.likely(BRANCHES).filter(Explanation::isClear);
        List<Branches.Moment> moments =
                Stream.concat(likely.stream(), inevitable.stream()).distinct().toList();
        Optional<Branches.Moment> decisive = moments.stream().max(Comparator.comparingDouble(Branches.Moment::rise));
        beforeRecording.run();
        Optional<Branches.Moment> sudden = decisive.filter(it -> !it.isAtStart());
        Story marked = story.with(sudden.stream().map(it -> markOf(it, story)).toList());
        long decisiveMs = sudden.map(it -> it.period().toMs()).orElse(story.endMs());
        long focusMs = marked.turningPointMs();
        Contrast.Result contrast = trials.repeat(failed, failed.observed(failed.edits()))
                .map(again -> causeOf(failed, trials, again.log().observed(), decisiveMs, focusMs))
                .orElse(Contrast.Result.NONE);
        Story detailed = marked.with(trials.detailsAround(failed, focusMs)).with(contrast.ofPassingRun());
        List<String> remarks = new ArrayList<>();
        moments.forEach(moment -> remarks.add(describe(moment, story)));
        remarks.add(moments.isEmpty() ? "no decisive moment was found; --shrink-minutes gives more time" : DEFINITION);
        return new Explanation(detailed, contrast.cause(), remarks);
    }

    /** A missing sync says more than the fault that has exposed it. */
    private static Contrast.Result causeOf(
            FailedRun failed, SeededTrials trials, RunLog.Observations observed, long decisiveMs, long focusMs) {
        List<String> lines = new ArrayList<>(new MissingSyncs(failed, trials, observed.lostChanges()).causeAndFix());
        Contrast.Result contrast = lines.isEmpty()
                ? new Contrast(failed, trials, observed).find(decisiveMs, focusMs)
                : Contrast.Result.NONE;
        lines.addAll(contrast.cause());
        for (String kind : failed.edits().addedSyncs())
            lines.add("Casebook synced the " + kind + " in this run, since the lack of that sync is another finding");
        Finding finding = failed.occurrence().finding();
        if (finding.check().endsWith("/" + Blame.CRASHED)) lines.addAll(observed.crash());
        else if (finding.failure().kind() == FailureKind.LIVENESS) lines.addAll(observed.waits());
        return new Contrast.Result(lines.stream().map(Secrets::mask).toList(), contrast.ofPassingRun());
    }

    private static boolean isClear(Branches.Moment moment) {
        return moment.rise() >= CLEAR_RISE
                && Math.min(moment.before().attempts(), moment.after().attempts()) >= LEAST_BRANCHES;
    }

    private static StoryEvent markOf(Branches.Moment moment, Story story) {
        return StoryEvent.at(moment.period().toMs(), List.of(), StoryEvent.Kind.DECISIVE, describe(moment, story));
    }

    private static String describe(Branches.Moment moment, Story story) {
        Rate after = moment.after();
        if (moment.isAtStart()) return "from before the first step, " + counts(after) + " branches failed";
        return "%s by %s: %s branches from there failed, and %s from %d ms earlier"
                .formatted(
                        verdict(after),
                        story.clock(moment.period().toMs()),
                        counts(after),
                        counts(moment.before()),
                        moment.period().toMs() - moment.period().fromMs());
    }

    private static String verdict(Rate branches) {
        if (branches.failures() < branches.attempts()) return "likely";
        return branches.attempts() < LEAST_BRANCHES ? "perhaps inevitable" : "inevitable";
    }

    private static String counts(Rate rate) {
        return rate.failures() + " of " + rate.attempts();
    }
}
