package hunt.simulated.site;

import hunt.finding.Rate;
import hunt.finding.Recurrence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.Few;
import kit.Leftovers;
import kit.Options;
import kit.Result;
import kit.SimulationOptions;
import kit.Verdict;
import simulation.Outcome;
import simulation.kernel.CallLog;
import simulation.kernel.Ending;

/**
 * Decides how often a case is simulated. A failure runs twice, and then under other schedules for its rate. A replay
 * that is not exact tries many schedules.
 */
public final class Replays {
    private static final Path SECOND_CALL_LOG = Attempts.CALL_LOG.resolveSibling("calls-2.bin");

    private final SimulatedCase c;
    private final Attempts attempts;
    private final List<String> notes = new ArrayList<>();
    private Rate rate = Rate.UNKNOWN;
    private Optional<String> gap = Optional.empty();

    private Replays(SimulatedCase c, Attempts attempts) {
        this.c = c;
        this.attempts = attempts;
    }

    /** Throws {@link NeedsCoordinator} if the case hunts. */
    public static Result resultOf(SimulatedCase c, RealTimeLimit limit) throws IOException {
        try (var attempts = new Attempts(c, limit)) {
            return new Replays(c, attempts).result();
        }
    }

    private Result result() throws IOException {
        Optional<Path> earlier = c.options().simulation().replayOf();
        Attempt last = earlier.isPresent() ? replay(earlier.get()) : confirmed(shown(c.seed()));
        last.saved().ifPresent(saved -> saved.with(rate, false).write(c.folder().resolve(SavedRun.FILE)));
        if (last.saved().isPresent() && c.options().simulation().stopAt().isPresent())
            note("the run ended before the time of --stop-at");
        if (!attempts.absentFeatures().isEmpty())
            note("not simulated: " + String.join(", ", attempts.absentFeatures()));
        if (last.result().verdict().good() && !c.options().keepArtifacts()) deleteCallLog();
        Result result = last.result().with(c.seed(), notes);
        return gap.map(why -> result.judged(Verdict.INCONCLUSIVE, why, result.durationMs()))
                .orElse(result);
    }

    private Attempt shown(long schedulerSeed) throws IOException {
        Attempt attempt = attempts.run(schedulerSeed, true);
        attempt.saved().ifPresent(saved -> note("trace " + saved.trace()));
        return attempt;
    }

    /** A failure stays one if its second run differs, since the server did fail in the first. */
    private Attempt confirmed(Attempt attempt) throws IOException {
        if (attempt.result().verdict() != Verdict.FAIL) return attempt;
        SavedRun first = attempt.saved().orElseThrow();
        c.host().stepBegins(c.header().name(), "replaying the failure");
        Path secondLog = c.folder().resolve(SECOND_CALL_LOG);
        Outcome second = attempts.repeat(first.schedulerSeed(), secondLog);
        if (second.hash().equals(first.trace())) note("exact: a second run had the same trace");
        else if (second.ending() == Ending.CANCELLED) note("not known to be exact: the second run was cut short");
        else note("not exact: a second run had trace " + second.hash() + difference(callLog(), secondLog));
        Files.deleteIfExists(secondLog);
        note("replay: " + SavedRun.replayCommand(c.folder()));
        if (second.ending() != Ending.CANCELLED) rate = measureRate(first.schedulerSeed());
        return attempt;
    }

    /** A replay on another build needs the rate to tell a fix from luck. */
    private Rate measureRate(long failedSeed) {
        c.host().stepBegins(c.header().name(), "trying other scheduler seeds");
        for (int tried = 1; tried <= SimulationOptions.MAX_SEEDS_FOR_RATE; tried++)
            if (attempts.fails(failedSeed + tried)) return new Rate(1, tried);
        return new Rate(0, SimulationOptions.MAX_SEEDS_FOR_RATE);
    }

    private Attempt replay(Path folder) throws IOException {
        SavedRun earlier = SavedRun.read(folder);
        changesBeforeStop(c.options(), earlier).ifPresent(this::note);
        Attempt attempt = shown(earlier.schedulerSeed());
        if (attempt.saved().isEmpty()) return attempt;
        List<String> changes = attempt.saved().get().changesSince(earlier);
        String trace = attempt.saved().get().trace();
        note(exactness(earlier, changes, trace, folder.resolve(Attempts.CALL_LOG), callLog()));
        if (changes.isEmpty() && trace.equals(earlier.trace())) {
            rate = earlier.rate();
            return attempt;
        }
        return confirmed(withOtherSchedules(attempt, earlier, changes.isEmpty()));
    }

    /** Names the changed inputs in advance, since a replay with {@code --stop-at} may not get to its end. */
    public static Optional<String> changesBeforeStop(Options options, SavedRun saved) {
        if (options.simulation().stopAt().isEmpty()) return Optional.empty();
        return describe(saved.inputs().current().differences(saved.inputs()));
    }

    /** Says whether a replay with these changed inputs and this trace is exact. */
    public static String exactness(SavedRun saved, List<String> changes, String trace, Path savedLog, Path log) {
        return describe(changes)
                .orElseGet(() -> trace.equals(saved.trace())
                        ? "exact: the saved run has the same inputs and trace"
                        : "not exact: the saved run has the same inputs, but trace " + saved.trace()
                                + " (a folder that a program lists may have gained or lost a file)"
                                + difference(savedLog, log));
    }

    private static Optional<String> describe(List<String> changes) {
        if (changes.isEmpty()) return Optional.empty();
        return Optional.of("not exact: inputs differ from the saved run: " + String.join(", ", Few.of(changes)));
    }

    /** The case keeps its seed, and so its steps. Returns the first attempt that does not pass, or else the last. */
    private Attempt withOtherSchedules(Attempt first, SavedRun earlier, boolean hasSameInputs) throws IOException {
        if (!passed(first) || c.options().simulation().stopAt().isPresent()) return first;
        int count = c.options().simulation().replaySeeds();
        note("trying the same steps under " + count + " scheduler seeds");
        Attempt attempt = first;
        for (int tried = 1; tried < count; tried++) {
            String title = "scheduler seed " + (tried + 1) + " of " + count;
            c.host().stepBegins(c.header().name(), title);
            attempt = attempts.run(earlier.schedulerSeed() + tried, false);
            if (passed(attempt)) continue;
            note(title + ": " + attempt.result().verdict()
                    + attempt.saved().map(it -> ", trace " + it.trace()).orElse(""));
            return attempt;
        }
        if (earlier.failedChecks().isEmpty()) note("0 of " + count + " attempts failed");
        else decide(Recurrence.of(earlier.rate()).withSameInputs(hasSameInputs), count);
        return attempt;
    }

    private void decide(Recurrence recurrence, int passes) {
        Recurrence.Decision decision = recurrence
                .accepting(c.options().simulation().schedulerSeeds())
                .afterPasses(passes, "--scheduler-seeds");
        if (decision.outcome() == Recurrence.Outcome.UNDECIDED) gap = Optional.of(decision.text());
        else note(decision.text());
    }

    private static boolean passed(Attempt attempt) {
        return attempt.result().verdict().good() && attempt.result().verdict() != Verdict.SKIP;
    }

    public static String difference(Path firstLog, Path secondLog) {
        if (!Files.exists(firstLog) || !Files.exists(secondLog))
            return "; to see the first differing call, save a run with --keep-artifacts";
        return CallLog.firstDifference(firstLog, secondLog)
                .map(call -> "; " + call)
                .orElse("");
    }

    private Path callLog() {
        return c.folder().resolve(Attempts.CALL_LOG);
    }

    private void deleteCallLog() throws IOException {
        Files.deleteIfExists(callLog());
        if (Leftovers.entries(callLog().getParent()).isEmpty())
            Files.delete(callLog().getParent());
    }

    private void note(String text) {
        notes.add(text);
        c.host().prepares(text);
    }
}
