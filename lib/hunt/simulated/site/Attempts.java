package hunt.simulated.site;

import hunt.inner.InnerRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kit.Leftovers;
import kit.Result;
import kit.Unchecked;
import kit.Verdict;
import kit.cli.CommandText;
import simulation.Outcome;
import simulation.Simulation;
import simulation.kernel.Ending;
import simulation.kernel.Kernel;
import simulation.machine.MachineCalls;
import simulation.machine.Sandbox;
import simulation.machine.SandboxSpec;

/** Simulates one case, each time in a new sandbox. */
final class Attempts implements AutoCloseable {
    static final Path CALL_LOG = Path.of(RunFiles.DATA, "calls.bin");
    /** The runner has opened this file before the first attempt. */
    private static final String RUNNER_OUTPUT = "output.log";

    private final SimulatedCase c;
    private final RealTimeLimit limit;
    private final SandboxSpec spec;
    private final OuterWork outerWork;
    private final RunFiles files;
    private Kernel latest;
    private boolean hunts;

    Attempts(SimulatedCase c, RealTimeLimit limit) throws IOException {
        this.c = c;
        this.limit = limit;
        spec = InnerJvm.prepare(c);
        outerWork = new OuterWork(c.repository(), limit, new HashMap<>());
        files = new RunFiles(CommandText.path(c.folder().getParent()));
    }

    /** Its files replace those of an earlier attempt. Only a shown one reports its steps. */
    Attempt run(long schedulerSeed, boolean isShown) throws IOException {
        BooleanSupplier mayStop = () -> !outerWork.isFillingCache();
        while (true) {
            clearFolder();
            try (Sandbox box = Sandbox.start(spec);
                    var events = new CaseEvents(c.host(), files, isShown)) {
                var inspection = new Inspection(c, limit, mayStop, () -> Unchecked.run(() -> copyFiles(box)));
                Simulation simulation = Simulation.in(box).seed(schedulerSeed).install(inspection::install);
                Outcome outcome = await(simulation.callLog(c.folder().resolve(CALL_LOG)), events);
                if (hunts) {
                    Leftovers.deleteTree(c.folder().resolve(RunFiles.DATA));
                    throw new NeedsCoordinator();
                }
                if (outerWork.needsRestart()) continue;
                if (inspection.hasSkippedStop()) { // the driver's check has failed, so it is the run to look into
                    mayStop = () -> true;
                    continue;
                }
                copyFiles(box);
                if (outcome.ending() == Ending.STOPPED) return new Attempt(inspection.stopped(), Optional.empty());
                return conclude(outcome, events, box, schedulerSeed);
            }
        }
    }

    /** Runs silently, and keeps only the log of its calls. */
    Outcome repeat(long schedulerSeed, Path callLog) {
        try (var events = new CaseEvents(c.host(), files, false)) {
            return await(Simulation.of(spec).seed(schedulerSeed).callLog(callLog), events);
        }
    }

    /** Runs silently, and keeps no file. */
    boolean fails(long schedulerSeed) {
        try (var events = new CaseEvents(c.host(), files, false)) {
            return events.hasEnded(await(Simulation.of(spec).seed(schedulerSeed), events)) && events.hasFailed();
        }
    }

    private Outcome await(Simulation simulation, CaseEvents events) {
        simulation.output(events).install(outerWork::install).install(kernel -> {
            events.install(kernel);
            kernel.serve(InnerRun.SERVICE, (_, _, _) -> stopAtHunt(kernel));
            latest = kernel;
        });
        limit.watch(simulation::cancel);
        try {
            return simulation.run();
        } finally {
            limit.suspend();
        }
    }

    /** The calls and options of the latest run's nodes that the simulator lacks. */
    List<String> absentFeatures() {
        return latest == null ? List.of() : latest.absentFeatures();
    }

    private String stopAtHunt(Kernel kernel) {
        hunts = true;
        kernel.stop("the case hunts");
        return "";
    }

    private void clearFolder() throws IOException {
        for (Path entry : Leftovers.entries(c.folder()))
            if (!entry.endsWith(RUNNER_OUTPUT)) Leftovers.deleteTree(entry);
        Files.createDirectories(c.folder().resolve(CALL_LOG).getParent());
    }

    private void copyFiles(Sandbox box) throws IOException {
        files.copy(box.outerPath(InnerJvm.RUN_FOLDER.resolve(c.header().name())), c.folder());
    }

    private Attempt conclude(Outcome outcome, CaseEvents events, Sandbox box, long schedulerSeed) {
        Path file = c.folder().resolve(SimulatedCase.RESULT);
        if (!events.hasEnded(outcome) || !Files.exists(file))
            return new Attempt(withoutVerdict(outcome, events), Optional.empty());
        Result result = Result.read(file);
        MachineCalls machine = latest.get(MachineCalls.class);
        if (!result.verdict().good()) c.nameHiddenPaths(machine);
        List<String> failed = result.telling(Verdict.FAIL).stream()
                .map(Result.CheckResult::id)
                .toList();
        var saved = SavedRun.of(c, box, schedulerSeed, outcome.hash(), failed, machine.inputs(), List.of());
        return new Attempt(result, Optional.of(saved));
    }

    private Result withoutVerdict(Outcome outcome, CaseEvents events) {
        if (limit.isInterrupted()) return c.unfinished(Verdict.ERROR, "interrupted" + events.inStep());
        return c.simulatorFailed(events.causeOf(outcome, limit));
    }

    @Override
    public void close() {
        outerWork.close();
    }
}
