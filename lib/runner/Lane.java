package runner;

import compile.CaseBuild;
import compile.CompileError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kit.Header;
import kit.Patience;
import kit.Result;
import kit.SetupError;
import kit.SimulationOptions;
import kit.TextFile;
import kit.Unchecked;
import kit.Verdict;
import kit.pause.Terminal;
import kit.text.Secrets;
import kit.verdict.InternalErrors;

/** One of the {@code --jobs} lanes of a run: takes case after case and runs each in its worker, which it replaces when lost. */
final class Lane {
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final Duration END_LIMIT = Duration.ofSeconds(60);
    private static final int TAIL_LINES = 20;
    private static final int TAIL_BYTES = 8 << 10;

    private final Run run;
    private final Thread thread;
    private final boolean isFurther;
    private WorkerProcess worker;
    private volatile boolean stopped;

    /** @param atOnce whether it takes a worker now, which becomes ready while the first case compiles */
    Lane(Run run, int number, boolean atOnce) {
        this.run = run;
        isFurther = !atOnce;
        worker = atOnce ? run.workers.next() : null;
        thread = Thread.ofPlatform().name("lane-" + number).unstarted(this::work);
    }

    void start() { thread.start(); }

    void join(Duration limit) { Unchecked.await(() -> thread.join(limit)); }

    /** Asks the worker to end in mid-case. */
    synchronized void stop() {
        stopped = true;
        if (worker != null) worker.stop();
    }

    private void work() {
        try {
            for (Turn t = run.next(hasWorker()); t != null; t = run.next(hasWorker())) take(t);
        } finally {
            WorkerProcess last = take();
            if (last != null && stopped) last.kill(); // it was told to end, though its case may have been faster
            else if (last != null) run.workers.giveBack(last);
        }
    }

    private void take(Turn t) {
        try {
            run.ended(run.notRunnable(t).orElseGet(() -> attempts(t)));
        } finally {
            run.leaves(t);
        }
    }

    /** The last attempt, with those before it. */
    private CaseOutcome attempts(Turn t) {
        run.tell(l -> l.caseBegins(t));
        List<CaseOutcome> earlier = new ArrayList<>();
        CaseOutcome attempt = attempt(t, earlier, false);
        while (run.triesAgain(attempt, earlier.size())) {
            earlier.add(attempt);
            attempt = attempt(t, earlier, attempt.wasStarved());
        }
        return attempt.after(earlier);
    }

    private CaseOutcome attempt(Turn t, List<CaseOutcome> earlier, boolean alone) {
        int retry = earlier.size();
        var share = alone ? run.machine.writeLock() : run.machine.readLock();
        share.lock();
        try {
            Optional<String> change = run.pinned.change();
            if (change.isPresent()) return run.unrun(t, retry, Verdict.ERROR, change.get());
            return judge(t, earlier, t.file().header().orElseThrow());
        } catch (CompileError | SetupError e) {
            return run.unrun(t, retry, Verdict.ERROR, e.getMessage());
        } catch (RuntimeException e) {
            return run.unrun(t, retry, Verdict.ERROR, "internal error in the runner: " + e + InternalErrors.keep(e, run.folder(t, retry)));
        } finally {
            share.unlock();
        }
    }

    private CaseOutcome judge(Turn t, List<CaseOutcome> earlier, Header header) {
        int retry = earlier.size();
        Path folder = run.folder(t, retry);
        Path log = folder.resolve("output.log");
        CaseBuild build = run.awaitBuild(t.file()).withDefaults(Hunts.workerOptions(t.file(), run.options));
        var order = new Wire.Order(Wire.Order.Kind.CASE, t.file().file().toString(), List.of(build.classes().toString()), arguments(t, folder.getParent(), earlier), log.toString());
        Duration allRuns = run.options.limit(header).multipliedBy(run.options.simulation().mostRuns());
        Duration limit = Patience.longest(allRuns).plus(GRACE); // the case heeds its own
        folder.toFile().mkdirs();
        long startNanos = System.nanoTime();
        WorkerProcess mine = build.mayShareJvm() ? ready() : ownWorker(build, false);
        try {
            long cpuBeforeMs = mine.cpuMs();
            Wire.Report report = follow(t, mine, order, limit);
            boolean relaunched = report.kind() == Wire.Report.Kind.RELAUNCH;
            if (relaunched) {
                mine = ownWorker(build, true);
                cpuBeforeMs = 0;
                report = follow(t, mine, order, limit);
            }
            if (report.kind() == Wire.Report.Kind.HELD) report = held(t, retry, mine, report.text());
            long cpuMs = Math.max(0, mine.cpuMs() - cpuBeforeMs);
            if (report.spent() || relaunched || !build.mayShareJvm()) take().end(); // the next case gets a fresh worker
            if (report.kind() == Wire.Report.Kind.BROKEN) return run.unrun(t, retry, Verdict.ERROR, report.text() + tail(log, List.of()));
            return run.outcome(t, retry, ofOneBuild(folder.resolve("result.json"))).withCpuMs(cpuMs);
        } catch (WorkerLost e) {
            take();
            if (run.isInterrupted()) return run.outcome(t, retry, partial(t, retry, "interrupted"));
            String why = Secrets.mask(e.getMessage() + tail(log, mine.lastLines()));
            long tookMs = (System.nanoTime() - startNanos) / 1_000_000;
            Result lost = partial(t, retry, why).judged(Verdict.ERROR, why, tookMs);
            lost.write(folder.resolve("result.json"));
            return run.outcome(t, retry, lost);
        }
    }

    /** A case during which its program has changed may have started two builds. */
    private Result ofOneBuild(Path file) {
        Result result = Result.read(file);
        Optional<Result> spoiled = run.pinned.change()
            .map(why -> result.judged(Verdict.ERROR, why, result.durationMs()));
        spoiled.ifPresent(it -> it.write(file));
        return spoiled.orElse(result);
    }

    /** Runs the case through all its pauses, after each of which the limit begins anew. */
    private Wire.Report follow(Turn t, WorkerProcess mine, Wire.Order order, Duration limit) throws WorkerLost {
        Consumer<Wire.Report> progress = said -> run.tell(l -> progress(l, t, said));
        Wire.Report report = mine.run(order, limit.toMillis(), progress);
        while (report.kind() == Wire.Report.Kind.PAUSED) {
            run.silently(() -> mine.lend(Terminal.ofCommand().map(Terminal::path)));
            report = mine.report(limit.toMillis(), progress);
        }
        return report;
    }

    private static void progress(RunListener listener, Turn t, Wire.Report said) {
        switch (said.kind()) {
            case STEP -> listener.stepBegins(t, said.text());
            case VIOLATION -> listener.violationFound(t, said.text());
            default -> listener.casePrepares(t, said.text());
        }
    }

    /** The result that a case wrote before its worker ended, or an error if there is none. */
    private Result partial(Turn t, int retry, String why) {
        Path file = run.folder(t, retry).resolve("result.json");
        return Files.exists(file) ? Result.read(file) : run.unrun(t, retry, Verdict.ERROR, why).result();
    }

    /** The servers stay as long as the person likes; only their end has a limit. */
    private Wire.Report held(Turn t, int retry, WorkerProcess mine, String running) throws WorkerLost {
        run.holds(run.outcome(t, retry, Result.read(run.folder(t, retry).resolve("result.json"))), running.lines().toList());
        return mine.release(END_LIMIT.toMillis());
    }

    /** A retry gets the seed of the first attempt, and a hunt also the schedules that earlier attempts saved. */
    private List<String> arguments(Turn t, Path runFolder, List<CaseOutcome> earlier) {
        List<String> words = new ArrayList<>(t.file().header().map(run.options::flagsGiven).orElseGet(run.options::flagsGiven));
        run.seed(t).or(() -> earlier.stream().map(it -> it.result().seed()).filter(seed -> seed != 0).findFirst())
            .ifPresent(seed -> words.addAll(List.of("--seed", seed.toString())));
        earlier.forEach(attempt -> words.addAll(List.of("--retry-of", attempt.folder().toString())));
        if (run.options.simulation().isOn()) words.add(SimulationOptions.SIMULATIONS + "=" + run.simulations());
        words.addAll(List.of("--run-folder", runFolder.toString()));
        return words;
    }

    private synchronized WorkerProcess ready() {
        if (stopped) throw new SetupError("interrupted");
        if (worker == null) worker = run.workers.next();
        return worker;
    }

    private synchronized WorkerProcess ownWorker(CaseBuild build, boolean onPrivateNetwork) {
        if (worker != null) take().end();
        if (stopped) throw new SetupError("interrupted");
        return worker = run.workers.forOneCase(build, onPrivateNetwork);
    }

    private synchronized boolean hasWorker() { return !isFurther || worker != null; }

    synchronized Optional<WorkerProcess> worker() { return Optional.ofNullable(worker); }

    private synchronized WorkerProcess take() {
        WorkerProcess taken = worker;
        worker = null;
        return taken;
    }

    private static String tail(Path log, List<String> fallback) {
        List<String> lines = Stream.concat(TextFile.tail(log, TAIL_BYTES).stream(), fallback.stream()).toList();
        var last = lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
        return last.isEmpty() ? "" : "; its last output:\n" + String.join("\n", last.stream().map(l -> "    | " + l).toList());
    }
}
