package runner.commands;

import crash.command.SourceFolder;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Case;
import kit.Header;
import kit.Options;
import kit.PackedCollection;
import kit.Repository;
import kit.Result;
import kit.SharedJvmHost;
import kit.Unchecked;
import kit.UsageError;
import kit.Verdict;
import kit.cleanup.RunFolders;
import kit.cli.Ink;
import kit.cli.StatusLine;
import runner.RunResult;
import runner.report.Reports;

/** Runs the body of {@code casebook crash} as a case, prints its progress and findings, and writes its reports. */
final class CrashHost implements SharedJvmHost {
    private static final int REDRAW_MS = 250;
    private static final Duration LOGGED_PROGRESS_PERIOD = Duration.ofSeconds(10);

    private final Repository repository = Repository.find();
    private final Ink ink = Ink.forStandardOutput();
    private final PrintStream out;
    private final StatusLine status;
    private volatile String progress = "";
    private volatile long loggedNanos = System.nanoTime();
    private volatile UsageError usageError;

    CrashHost(PrintStream out) {
        this.out = out;
        status = new StatusLine(out);
    }

    /** Returns the exit code. */
    int run(SourceFolder folder, long seed, String again, Case.Body body) {
        folder.requireRoomOutside();
        Path run = RunFolders.begin(runsOutside(folder));
        Options options = Options.parse(header(), "--run-folder=" + run, "--seed=" + seed);
        if (ink.on()) status.begin(REDRAW_MS, () -> progress);
        Result result = Case.run(options, this, c -> {
            try {
                body.run(c);
            } catch (UsageError e) {
                usageError = e;
                throw e;
            }
        });
        if (usageError != null && result.verdict() == Verdict.ERROR) throw usageError;
        new Reports().runEnded(RunResult.ofOneCase(run, header(), result, again));
        out.println(ink.verdict(result.verdict()) + (result.reason() == null ? "" : " " + result.reason()));
        if (!result.verdict().good()) out.println("  again   " + again);
        out.println("  report  " + run.resolve("report.html").toUri());
        return result.verdict().exitCode();
    }

    private Path runsOutside(SourceFolder folder) {
        return Stream.of(repository.runs(), PackedCollection.cache().resolveSibling("runs"))
                .filter(runs -> !folder.contains(runs))
                .filter(runs -> Unchecked.orElse(false, () -> Files.isWritable(Files.createDirectories(runs))))
                .findFirst()
                .orElseGet(() -> Unchecked.get(() -> Files.createTempDirectory("casebook-runs-")));
    }

    /** The command, each check and the search have their own time limits, so the case needs none. */
    @Override
    public Header header() {
        Path file = Path.of("crash.java").toAbsolutePath();
        return Header.withoutSource(
                file, "A command's files survive a crash at any point.", "service", Integer.MAX_VALUE);
    }

    @Override
    public void stepBegins(String caseName, String title) {
        progress = title;
        if (ink.on() || System.nanoTime() - loggedNanos < LOGGED_PROGRESS_PERIOD.toNanos()) return;
        loggedNanos = System.nanoTime();
        noted(title);
    }

    @Override
    public void noted(String text) {
        status.above(() -> out.println(text));
    }

    @Override
    public void checked(String id, Optional<Result.Failure> failure) {
        failure.ifPresent(
                found -> noted("\n" + ink.red(id) + "\n" + found.got().indent(2).stripTrailing()));
    }

    @Override
    public void ended(Result result) {
        status.end();
    }
}
