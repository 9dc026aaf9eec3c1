package runner;

import compile.CaseCompiler;
import hunt.corpus.CorpusMerge;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Relaunch;
import kit.Repository;
import kit.Surroundings;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.Workspace;
import kit.cleanup.CommandEnd;
import kit.cli.CommandText;
import kit.cli.Commands;
import kit.cli.Ink;
import kit.cli.StatusLine;
import kit.cli.TargetValidator;
import kit.text.Secrets;
import picocli.CommandLine;
import shell.Shell;

/** The command behind run_all.java: reads the command line, selects cases, runs them and tells the exit code. */
public final class RunAll {
    public static final int USAGE = Commands.USAGE;
    public static final int NOTHING_SELECTED = 4;
    private final PrintStream events;
    private PrintStream out;
    private final PrintStream err;
    private final List<RunListener> reports;
    private final Workers workers;
    private volatile Run run;

    RunAll(PrintStream out, PrintStream err, Workers workers, RunListener... reports) {
        this.workers = workers;
        this.reports = List.of(reports);
        this.out = out;
        events = out;
        this.err = err;
    }

    /** Runs and ends the JVM. @param reports of the run, written before the console closes it */
    public static void run(String[] args, RunListener... reports) {
        Surroundings.settle();
        var runner = new RunAll(System.out, System.err, new Workers(), reports);
        Signals.handle(runner::atOnce);
        CommandEnd.with(runner.execute(args));
    }

    int execute(String[] args) {
        Thread onSignal = new Thread(this::interrupted, "interrupted");
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            RunOptions asked = new RunOptions();
            CommandLine cli = asked.commandLine().setCommandName(CommandText.script("run_all.java"));
            return Commands.execute(cli, args, err, () -> asked.shown().in(cli).usage(out), parsed -> {
                asked.requireSense();
                if (asked.why) return why();
                if (!asked.compared.isEmpty()) return print(ScoreMatrix.lines(asked.compared, Repository.find()));
                if (!asked.merged.isEmpty())
                    return new CorpusMerge(asked.options.hunt().corpus(Repository.find()), out, err).run(asked.merged);
                asked.options.given(parsed, List.of("--seed", "--run-folder"));
                if (asked.format.equals("json")) out = err;
                if (asked.doctor) {
                    Doctor.report(out);
                    return 0;
                }
                return asked.shell == null ? select(asked, args) : shell(asked);
            });
        } finally {
            CommandEnd.removeHook(onSignal);
        }
    }

    /** Prints the text that the run wrote, because only the run knew which secrets to mask in the logs. */
    private int why() {
        Path run = Workspace.lastRun(Repository.find()).orElseThrow(() -> new UsageError("there is no run here yet"));
        if (!Files.exists(run.resolve("why.md")))
            throw new UsageError(CommandText.path(run) + " has no reports: the run has not ended, or was a case started"
                + " alone. Run the case with " + CommandText.script("run_all.java") + " NUMBER");
        return print(Unchecked.get(() -> TextFile.lines(run.resolve("why.md"))));
    }

    private int print(List<String> lines) {
        lines.forEach(out::println);
        return 0;
    }

    /** Ctrl-C or SIGTERM, on a thread of the shutdown. */
    private void interrupted() {
        if (run != null) run.interrupt();
    }

    /** A second Ctrl-C: no more waiting, no report; each worker's reaper ends its servers. */
    private void atOnce() {
        err.println("Stopped at once; run.json holds the cases that had ended.");
        if (run != null) run.killWorkers();
    }

    private int shell(RunOptions asked) {
        if (!asked.words.isEmpty()) throw new UsageError("--shell takes no cases");
        try {
            return Shell.open(asked.shell, asked.options, out);
        } catch (Relaunch e) {
            Path root = Repository.find().root();
            var script = Stream.of("" + root, "" + root.resolve("run_all.java"), "--shell=" + asked.shell);
            var seed = asked.options.seed().stream().map(number -> "--seed=" + number);
            return Relaunch.ofScript(ScriptStart.class,
                Stream.of(script, seed, asked.options.flagsGiven().stream()).flatMap(words -> words).toList());
        }
    }

    private int select(RunOptions asked, String[] args) {
        Repository collection = Repository.find();
        OwnCases own = OwnCases.takenFrom(asked.words, collection);
        Repository repository = collection.with(own.files());
        List<CaseFile> all = CaseFile.all(repository);
        List<CaseFile> selected = new CasesForTarget(asked, new TargetValidator(asked.options, repository), out)
            .of(own.with(asked, all));
        all.stream().filter(f -> f.problem().isPresent() && !selected.contains(f)).forEach(f -> err.println("not selected, but broken: " + f.problem().get()));
        List<CaseFile> part = asked.shard == null || Hunts.areAll(selected) ? selected : asked.shard.part(selected, RecordedDurations.of(repository));
        List<CaseFile> left = asked.failed ? new PastRuns(repository, asked.options.target()).notGoodYet(part) : part;
        if (part.isEmpty()) {
            out.println("No integration cases matched.");
            return NOTHING_SELECTED;
        }
        if (asked.options.keepRunning() && !asked.list && !asked.explain && left.size() > 1) throw new UsageError("--keep-running holds the servers of one case, and " + left.size() + " are selected");
        if (asked.shard != null) out.println("Shard " + asked.shard + ": " + part.size() + " of " + selected.size() + " cases.");
        if (asked.failed) out.println(left.size() + " of " + part.size() + " cases failed last or were not run yet.");
        if (asked.list) return print(CaseTable.lines(left));
        if (asked.explain) return print(left.stream().map(new Explanation(repository, asked.options)::lines)
            .flatMap(List::stream).toList());
        if (asked.watch) return watch(repository, asked, left, args);
        return left.isEmpty() ? 0 : prepare(repository, asked, left, args, new CaseCompiler(repository)).execute().exitCode();
    }

    private int watch(Repository repository, RunOptions asked, List<CaseFile> selected, String[] args) {
        var watch = new Watch(repository, asked, selected,
            (cases, compiler) -> prepare(repository, asked, cases, args, compiler), workers, out);
        Unchecked.await(watch::run);
        return 0;
    }

    private Run prepare(Repository repository, RunOptions asked, List<CaseFile> selected, String[] args, CaseCompiler compiler) {
        asked.options.secrets().forEach(Secrets::keep);
        Path folder = Workspace.newRun(repository);
        Ink ink = asked.format.equals("json") ? new Ink(false) : Ink.forStandardOutput();
        var status = new StatusLine(out);
        String commandLine = Secrets.mask(Stream.concat(Stream.of(CommandText.script("run_all.java")), Stream.of(args)).collect(Collectors.joining(" ")));
        var past = new PastRuns(repository, asked.options.target());
        List<RunListener> listeners = new ArrayList<>(List.of(new RunJson(repository), past));
        if (asked.recordDurations) listeners.add(RecordedDurations.recorder(repository));
        listeners.addAll(reports);
        if (ink.on()) listeners.add(new LiveLine(status));
        listeners.add(new ConsoleReport(out, ink, status, repository, asked.options));
        listeners.add(new KnownRaces(repository, asked.options, out));
        if (asked.accept) listeners.add(new AcceptedRows(repository, asked.options, out));
        if (asked.format.equals("json")) listeners.add(new JsonEvents(events, Contract.all(repository)));
        run = new Run(compiler, asked, RunResult.nothingYet(folder, commandLine, asked), selected, past, workers, listeners);
        return run;
    }
}
