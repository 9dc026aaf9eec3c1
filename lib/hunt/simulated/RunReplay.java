package hunt.simulated;

import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.finding.Rate;
import hunt.finding.Recurrence;
import hunt.finding.SavedFinding;
import hunt.lifecycle.GivenSteps;
import hunt.lifecycle.HuntState;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.simulated.site.HuntedCase;
import hunt.simulated.site.Replays;
import hunt.simulated.site.SavedRun;
import hunt.steps.Script;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.UsageError;

/** Repeats a saved run of a hunt. If that cannot be exact, it tries the run's steps under many seeds. */
final class RunReplay {
    private final Case c;
    private final HuntState hunt;
    private final SimulationBackend backend;
    private final RunResults results;
    private final Path folder;
    private final SavedRun saved;
    private final SavedRun.HuntRun earlier;
    private boolean hasSameInputs;

    RunReplay(HuntState hunt, SimulationBackend backend, Path file) {
        this.hunt = hunt;
        this.backend = backend;
        c = hunt.c;
        results = backend.results;
        folder = file.toAbsolutePath().getParent();
        saved = SavedRun.read(file);
        earlier = saved.huntRun().orElseThrow(() -> new UsageError(file + " is not the run of a hunt"));
        Replays.changesBeforeStop(c.options(), saved).ifPresent(c::announce);
    }

    boolean isOfWarmUp() {
        return earlier.order().kind() == Order.Kind.WARM_UP;
    }

    void run() {
        Optional<Integer> givenSeeds = c.options().log().runs().or(c.options().simulation()::schedulerSeeds);
        hunt.coverage.attemptsBegun.set(1);
        Run run = backend.repeatExactly(earlier.order());
        boolean isExact = compare(run);
        boolean inspects = c.options().simulation().inspects();
        boolean counts = isExact || inspects || !run.findings().isEmpty() || run.isUnfinished();
        if (counts && !isOfWarmUp()) results.add(run);
        if (c.options().simulation().stopAt().isPresent()) c.announce("the run ended before the time of --stop-at");
        if (isExact) {
            results.savedRuns.markExact(run);
            run.gap().ifPresent(c::untested);
        } else if (!run.hasFailed() && !run.isUnfinished()) {
            if (inspects) c.untested("one seed proves no fix; without --pcap, --file-ops and --stop-at, many run");
            else tryOtherSeeds(givenSeeds);
        }
    }

    private boolean compare(Run run) {
        c.announce("trace " + run.trace());
        Path own = c.workspace().caseFolder();
        List<String> changes = SavedRun.read(SavedRun.fileIn(own, run.name())).changesSince(saved);
        Path savedLog = HuntedCase.callLog(folder, earlier.name());
        c.announce(Replays.exactness(saved, changes, run.trace(), savedLog, HuntedCase.callLog(own, run.name())));
        hasSameInputs = changes.isEmpty();
        return hasSameInputs && run.trace().equals(saved.trace());
    }

    private void tryOtherSeeds(Optional<Integer> given) {
        Optional<SavedFinding.Recipe> recipe = SavedFinding.allIn(folder).stream()
                .filter(finding -> finding.sighting().cluster().equals(earlier.name()))
                .map(SavedFinding::recipe)
                .findFirst();
        Rate rate = recipe.map(SavedFinding.Recipe::rate).orElse(Rate.UNKNOWN);
        Recurrence recurrence = Recurrence.of(rate).accepting(given).withSameInputs(hasSameInputs);
        int seeds = recurrence.passesWanted(Recurrence.Cost.SIMULATED);
        List<String> steps = recipe.map(SavedFinding.Recipe::steps).orElse(earlier.steps());
        if (steps.isEmpty()) {
            c.untested("the saved run has left no steps, so only an exact replay can repeat it");
            return;
        }
        c.announce("trying the same steps under " + Coverage.counted(seeds, "seed"));
        Script script = Script.ofLines(steps).withSettings(c.options().hunt().choices());
        var ownEvidence = new Coverage(new Pace()); // the faults of the warm-up must not count
        boolean hadFailure = !saved.failedChecks().isEmpty();
        new GivenSteps(script, seeds, true, Optional.of(recurrence).filter(_ -> hadFailure))
                .run(hunt, backend, ownEvidence);
        hunt.coverage.attemptsBegun.set(ownEvidence.attemptsBegun.get());
        hunt.coverage.attemptsPassed.set(ownEvidence.attemptsPassed.get());
    }
}
