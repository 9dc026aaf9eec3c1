package runner;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;

/** {@code casebook why}. */
@Command(
        name = "why",
        description = "Explains the failures of the last run, or of the run in a folder, in Markdown.",
        footer = {"  ${ROOT-COMMAND-NAME} why", "  ${ROOT-COMMAND-NAME} why runs/20270105-143000"})
public final class WhyCommand extends OptionlessCommand {
    private static final String REPORT = "why.md";

    private final Function<RunResult, String> explanation;
    private Optional<String> folder = Optional.empty();

    /** The function writes the text for a case that was started alone. */
    public WhyCommand(Function<RunResult, String> explanation) {
        this.explanation = explanation;
    }

    @Override
    public void validate(ParseResult parsed) {
        if (cases.size() > 1) throw new UsageError("why takes the folder of one run");
        folder = cases.stream().findFirst();
        cases = List.of();
        aliases.why = true; // the flag's rules apply: no JSON
        super.validate(parsed);
    }

    @Override
    int report(PrintStream out) {
        Path run = folder.map(WhyCommand::runAt).orElseGet(WhyCommand::lastRun);
        if (Files.exists(run.resolve(REPORT))) return print(run, out);
        out.print(explanation.apply(loneCaseOf(run).orElseThrow(() -> hasNoReports(run))));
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

    static Path lastRun() {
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

    /** Prints the text that the run wrote, because only the run knew which secrets to mask in the logs. */
    static int print(Path run, PrintStream out) {
        if (!Files.exists(run.resolve(REPORT))) throw hasNoReports(run);
        Unchecked.get(() -> TextFile.lines(run.resolve(REPORT))).forEach(out::println);
        return 0;
    }
}
