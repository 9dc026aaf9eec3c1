package runner;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kit.Header;
import kit.Leftovers;
import kit.Repository;
import kit.Result;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.Workspace;
import kit.cleanup.RunFolders;
import kit.cli.CommandText;
import kit.cli.LoneRun;
import kit.cli.Subcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code casebook why}. */
@Command(
        name = "why",
        description = "Explains the failures of the last run, or of the run in a folder, in Markdown.",
        footer = {"  ${ROOT-COMMAND-NAME} why", "  ${ROOT-COMMAND-NAME} why runs/20270105-143000"})
public final class WhyCommand implements Subcommand {
    private static final String REPORT = "why.md";

    @Parameters(paramLabel = "RUN", arity = "0..1", description = "the folder of a run (default: the last one)")
    Optional<String> folder = Optional.empty();

    private final Function<RunResult, String> explanation;

    /** The function writes the text for a case that was started alone. */
    public WhyCommand(Function<RunResult, String> explanation) {
        this.explanation = explanation;
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        Path run = folder.map(WhyCommand::runAt).orElseGet(WhyCommand::lastRun);
        Path report = run.resolve(REPORT);
        // only the run knew which secrets to mask in the logs, so its own text is printed
        if (Files.exists(report)) Unchecked.get(() -> TextFile.lines(report)).forEach(out::println);
        else out.print(explanation.apply(loneCaseOf(run).orElseThrow(() -> hasNoReports(run))));
        return 0;
    }

    /** It may also be the folder of one of its cases, or only the run's name. */
    private static Path runAt(String word) {
        return Stream.of(Path.of(word), Repository.find().runs().resolve(word))
                .map(path -> RunFolders.resolveLatest(path.toAbsolutePath().normalize()))
                .filter(Files::exists)
                .flatMap(path -> Files.exists(path.resolve(REPORT)) ? Stream.of(path) : RunFolders.runOf(path).stream())
                .findFirst()
                .orElseThrow(() ->
                        new UsageError("why takes the folder of a run, such as runs/latest, and " + word + " is none"));
    }

    private static Path lastRun() {
        return Workspace.lastRun(Repository.find()).orElseThrow(() -> new UsageError("there is no run here yet"));
    }

    private static Optional<RunResult> loneCaseOf(Path run) {
        for (Path folder : Leftovers.entries(run)) {
            Optional<LoneRun> lone = LoneRun.read(folder).filter(it -> Files.exists(it.caseFile()));
            if (lone.isPresent())
                return lone.map(it -> RunResult.ofOneCase(
                        run, Header.of(it.caseFile()), Result.read(folder.resolve("result.json")), it.again()));
        }
        return Optional.empty();
    }

    private static UsageError hasNoReports(Path run) {
        return new UsageError(CommandText.path(run) + " has no reports: the run has not ended, or its case is gone");
    }
}
