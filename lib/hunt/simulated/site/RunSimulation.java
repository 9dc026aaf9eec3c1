package hunt.simulated.site;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.inner.InnerRun;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.runs.RunReport;
import hunt.simulated.editing.RunEditor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kit.CaseTally;
import kit.Finding;
import kit.Inconclusive;
import kit.Leftovers;
import kit.Result;
import kit.TextFile;
import kit.Unchecked;
import kit.Verdict;
import kit.cli.CommandText;
import kit.text.Json;
import simulation.Outcome;
import simulation.Simulation;
import simulation.WarmUp;
import simulation.checkpoint.Checkpoint;
import simulation.kernel.Kernel;
import simulation.machine.MachineCalls;
import simulation.machine.RunInputs;
import simulation.machine.Sandbox;
import simulation.machine.SandboxSpec;

/** The simulation of one run of a hunt, or of its warm-up. */
final class RunSimulation {
    private final SimulatedCase c;
    private final HuntedCase.Request request;
    private final OuterWork outerWork;
    private final Optional<RunSimulation> warmUp;
    private final BooleanSupplier isTimeOver;
    private final RunFiles files;
    private Optional<Checkpoint> checkpoint = Optional.empty();
    private Optional<Run> reported = Optional.empty();
    private Kernel kernel;
    private RunEditor editor;
    private Sandbox box;
    private long beganNanos;
    private boolean hasBegun;
    private boolean hunts;
    private boolean hasVerdict;
    private boolean isHeld;
    private boolean isKept;

    /** Without a warm-up, it is one. */
    RunSimulation(
            SimulatedCase c,
            HuntedCase.Request request,
            OuterWork outerWork,
            Optional<RunSimulation> warmUp,
            BooleanSupplier isTimeOver) {
        this.c = c;
        this.request = request;
        this.outerWork = outerWork;
        this.warmUp = warmUp;
        this.isTimeOver = isTimeOver;
        hasBegun = warmUp.isEmpty();
        files = new RunFiles(CommandText.path(c.folder().getParent()));
    }

    /** Empty if it has only filled a cache, and must be repeated. */
    Optional<Run> runIn(SandboxSpec spec) {
        try (Sandbox started = Sandbox.start(spec);
                var events = new CaseEvents(
                        request.listener().orElse(c.host()),
                        files,
                        request.listener().isPresent())) {
            box = started;
            Outcome outcome = await(prepare(events));
            if (outerWork.needsRestart()) return Optional.empty();
            if (isHeld) throw new Inconclusive(Inspection.STOPPED);
            Run run = reported.filter(_ -> warmUp.isPresent() || checkpoint.isPresent())
                    .orElseGet(() -> conclude(withoutReport(outcome, events)));
            if (!isKept) Leftovers.deleteTree(callLog());
            return Optional.of(run);
        }
    }

    private Simulation prepare(CaseEvents events) {
        var inspection = new Inspection(c, request.limit(), () -> !outerWork.isFillingCache(), this::hold);
        Simulation simulation = Simulation.in(box)
                .output(events)
                .install(events::install)
                .install(outerWork::install)
                .install(inspection::install)
                .install(this::install);
        if (c.options().keepArtifacts() || c.options().simulation().inspects())
            Unchecked.run(() -> Files.createDirectories(c.folder().resolve(RunFiles.DATA)));
        return c.options().keepArtifacts() ? simulation.callLog(callLog()) : simulation;
    }

    private void install(Kernel running) {
        kernel = running;
        editor = new RunEditor(kernel);
        kernel.onSwitch(new RunProgress(kernel::now, editor::stepsTaken, request.limit()::noteProgress));
        request.listener().ifPresent(host -> kernel.onSwitch(new WarmUpNotices(kernel, editor, host::prepares)));
        kernel.serve(InnerRun.SERVICE, (_, verb, text) -> answer(verb, text));
    }

    private Outcome await(Simulation simulation) {
        request.limit().watch(simulation::cancel);
        try {
            if (warmUp.isPresent())
                return resume(simulation, warmUp.get().checkpoint.orElseThrow());
            WarmUp ended = simulation.seed(c.seed()).runToCheckpoint();
            checkpoint = ended.checkpoint();
            return ended.outcome();
        } finally {
            request.limit().suspend();
        }
    }

    private Outcome resume(Simulation simulation, Checkpoint from) {
        beganNanos = from.time().toNanos();
        return simulation
                .resume(from, request.order().innerJson())
                .seed(request.order().seed())
                .onResume(_ -> {
                    hasBegun = true;
                    editor.begin(request.order().edits());
                    editor.endFaultsWhen(isTimeOver);
                })
                .run();
    }

    /** The files of a warm-up are gone at its checkpoint, so they are copied at the report. */
    private String answer(String verb, String text) throws IOException {
        hunts = true;
        if (!verb.equals(InnerRun.REPORT) || !hasBegun) return "";
        reported = Optional.of(conclude(withOuterNames(text, RunReport.class)));
        if (warmUp.isPresent()) kernel.stop("the run has ended");
        return "";
    }

    private <T> T withOuterNames(String json, Class<T> type) throws IOException {
        JsonNode tree = Json.MAPPER.readTree(files.translateJson(json, request.name()));
        for (JsonNode occurrence : tree.path("occurrences")) ((ObjectNode) occurrence).put("cluster", request.name());
        for (JsonNode failure : tree.findParents("picture"))
            if (failure.has("got"))
                ((ObjectNode) failure)
                        .put(
                                "picture",
                                request.name() + "-" + failure.get("picture").asText());
        return Json.MAPPER.treeToValue(tree, type);
    }

    /** Either the case has ended, or the simulator has failed. */
    private RunReport withoutReport(Outcome outcome, CaseEvents events) {
        hasVerdict = events.hasEnded(outcome);
        if (!hasVerdict) {
            var problem = new RunReport.Problem(Verdict.ERROR, c.noVerdict(events.causeOf(outcome, request.limit())));
            return RunReport.of(reported.map(it -> it.report().tally()).orElse(CaseTally.EMPTY), Optional.of(problem));
        }
        Path file = innerFolder().resolve(SimulatedCase.RESULT);
        Result result = Unchecked.get(() -> withOuterNames(TextFile.of(file), Result.class));
        if (warmUp.isEmpty() && !result.verdict().good()) c.nameHiddenPaths(kernel.get(MachineCalls.class));
        boolean isRegular = request.order().kind() == Order.Kind.END
                && Set.of(Verdict.PASS, Verdict.XFAIL, Verdict.FAIL).contains(result.verdict());
        var problem = new RunReport.Problem(
                result.verdict(), Objects.requireNonNullElse(result.reason(), "the case ended during its hunt"));
        CaseTally tally = CaseTally.of(result, TimeUnit.NANOSECONDS.toMillis(beganNanos));
        return RunReport.of(tally, isRegular ? Optional.empty() : Optional.of(problem));
    }

    private Run conclude(RunReport report) {
        Order order = request.order().with(editor.edits());
        var run = new Run(
                request.name(),
                order,
                kernel.trace().hash(),
                beganNanos,
                kernel.now(),
                report,
                editor.log(),
                kernel.absentFeatures());
        if (!isKept && !request.limit().isInterrupted() && request.keepsFiles().test(run)) keep(run);
        return run;
    }

    private void keep(Run run) {
        copyFiles();
        List<String> failed = run.findings().stream()
                .filter(finding -> !finding.known())
                .map(Finding::check)
                .distinct()
                .toList();
        var ofHunt = List.of(
                new SavedRun.HuntRun(run.name(), run.order(), run.report().steps()));
        RunInputs inputs = kernel.get(MachineCalls.class).inputs();
        SavedRun.of(c, box, c.seed(), run.trace(), failed, inputs, ofHunt)
                .write(SavedRun.fileIn(c.folder(), run.name()));
    }

    private void hold() {
        isHeld = true;
        copyFiles();
    }

    private void copyFiles() {
        isKept = true;
        Unchecked.run(() -> files.copy(innerFolder(), c.folder(), path -> RunFiles.ofRun(request.name(), path)));
    }

    private Path innerFolder() {
        return box.outerPath(InnerJvm.RUN_FOLDER.resolve(c.header().name()));
    }

    private Path callLog() {
        return HuntedCase.callLog(c.folder(), request.name());
    }

    boolean hasEndedWithoutHunt() {
        return hasVerdict && !hunts;
    }

    Optional<Checkpoint> checkpoint() {
        return checkpoint;
    }
}
