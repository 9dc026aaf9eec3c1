package runner;

import compile.CaseCompiler;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Few;
import kit.Header;
import kit.Repository;
import kit.Unchecked;
import kit.UsageError;
import kit.Workspace;
import kit.cleanup.CommandEnd;
import kit.cli.CommandText;
import kit.cli.Ink;
import kit.cli.StatusLine;
import kit.cli.TargetValidator;
import kit.text.SecretWords;
import kit.text.Secrets;

/** Selects the cases that a command asks for, and runs or describes them. */
public final class RunAll {
    public static final int NOTHING_SELECTED = 4;
    private final PrintStream events;
    private final PrintStream out;
    private final PrintStream err;
    private final RunOptions asked;
    private final Workers workers = new Workers();
    private volatile Run run;

    RunAll(RunOptions asked, PrintStream out, PrintStream err) {
        this.asked = asked;
        this.out = asked.printsJson() ? err : out;
        events = out;
        this.err = err;
    }

    /** Runs the selected cases. @param args the command line, for the reports */
    int execute(List<String> args, List<RunListener> reports) {
        Signals.handle(this::atOnce);
        Thread onSignal = new Thread(this::interrupted, "interrupted");
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            return select(true, (repository, cases) -> {
                if (asked.watch) return watch(repository, cases, args, reports);
                return cases.isEmpty() ? 0 : prepare(repository, cases, args, reports, new CaseCompiler(repository)).execute().exitCode();
            });
        } finally {
            CommandEnd.removeHook(onSignal);
        }
    }

    int list() { return select(false, (_, cases) -> print(CaseTable.lines(cases))); }

    int explain() {
        return select(false, (repository, cases) -> print(cases.stream().map(new Explanation(repository, asked.options)::lines)
            .flatMap(List::stream).toList()));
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
        if (run != null) run.killWorkers();
        err.println("Stopped at once; run.json holds the cases that had ended.");
    }

    private int select(boolean toRun, ToIntBiFunction<Repository, List<CaseFile>> action) {
        Repository collection = Repository.find();
        OwnCases own = OwnCases.takenFrom(asked.words, collection);
        Repository repository = collection.with(own.files());
        List<CaseFile> all = CaseFile.all(repository);
        List<CaseFile> wanted = new CasesForProject(asked, repository, toRun, out).of(own.with(asked, all));
        List<CaseFile> selected = new CasesForTarget(asked, new TargetValidator(asked.options, repository), toRun, out)
            .of(wanted);
        all.stream().filter(f -> f.problem().isPresent() && !selected.contains(f)).forEach(f -> err.println("not selected, but broken: " + f.problem().get()));
        List<String> scratch = repository.scratchFiles().stream().map(Header::nameOf).toList();
        if (!scratch.isEmpty() && asked.words.isEmpty() && own.files().isEmpty())
            err.println("Scratch cases run only if you name them: " + String.join(", ", Few.of(scratch)));
        List<CaseFile> part = asked.shard == null || Hunts.areAll(selected) ? selected : asked.shard.part(selected, RecordedDurations.of(repository));
        List<CaseFile> left = asked.failed ? new PastRuns(repository, asked.options.target()).notGoodYet(part) : part;
        if (part.isEmpty()) {
            out.println("No integration cases matched.");
            return NOTHING_SELECTED;
        }
        if (asked.options.keepRunning() && toRun && left.size() > 1) throw new UsageError("--keep-running holds the servers of one case, and " + left.size() + " are selected");
        if (asked.shard != null) out.println("Shard " + asked.shard + ": " + part.size() + " of " + selected.size() + " cases.");
        if (asked.failed) out.println(left.size() + " of " + part.size() + " cases failed last or were not run yet.");
        return action.applyAsInt(repository, left);
    }

    private int watch(Repository repository, List<CaseFile> selected, List<String> args, List<RunListener> reports) {
        var watch = new Watch(repository, asked, selected,
            (cases, compiler) -> prepare(repository, cases, args, reports, compiler), workers, out);
        Unchecked.await(watch::run);
        return 0;
    }

    private Run prepare(Repository repository, List<CaseFile> selected, List<String> args, List<RunListener> reports, CaseCompiler compiler) {
        asked.options.secrets().forEach(Secrets::keep);
        Path folder = Workspace.newRun(repository);
        Ink ink = asked.printsJson() ? new Ink(false) : Ink.forStandardOutput();
        var status = new StatusLine(out);
        String commandLine = Secrets.mask(Stream.concat(Stream.of(CommandText.script("run_all.java")), SecretWords.of(args).masked().stream()).collect(Collectors.joining(" ")));
        var past = new PastRuns(repository, asked.options.target());
        List<RunListener> listeners = new ArrayList<>(List.of(new RunJson(repository), past));
        if (asked.recordDurations) listeners.add(RecordedDurations.recorder(repository));
        listeners.addAll(reports);
        listeners.add(new RunForecast(out, asked, past));
        listeners.add(ink.on()
            ? new LiveLine(status)
            : new ProgressLines(line -> status.above(() -> out.println(line)), Duration.ofMinutes(1)));
        listeners.add(new ConsoleReport(out, ink, status, repository, asked.options));
        listeners.add(new KnownRaces(repository, asked.options, out));
        if (asked.accept) listeners.add(new AcceptedRows(repository, asked.options, out));
        if (asked.printsJson()) listeners.add(new JsonEvents(events, Contract.all(repository)));
        run = new Run(compiler, asked, RunResult.nothingYet(folder, commandLine, asked), selected, past, workers, listeners);
        return run;
    }
}
