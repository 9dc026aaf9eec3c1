package runner.commands;

import hunt.simulated.command.CommandHunt;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kit.Repository;
import kit.UsageError;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.cli.Subcommand;
import kit.text.Secrets;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import runner.CommandHost;
import runner.report.Reports;

/** {@code casebook simulate}. */
@Command(
        name = "simulate",
        description = "Runs a test command under many seeded schedules, and explains each failure.",
        showEndOfOptionsDelimiterInUsageHelp = true,
        footer = {
            "  ${ROOT-COMMAND-NAME} simulate -- go test ./raft -run TestSnapshot",
            "  ${ROOT-COMMAND-NAME} replay runs/latest",
            "",
            "Exit code: 0 passed, 1 a failure or no verdict, 2 usage error, 3 set-up error."
        })
public final class SimulateCommand implements Subcommand {
    @Option(names = "--runs", paramLabel = "N", description = "the seeds for each test program")
    Integer runs;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "time for the search (default: 1, or until the rates of the failures are known)")
    String minutes;

    @Option(names = "--shrink-minutes", paramLabel = "N", description = "time to explain all failures (default: 1)")
    String shrinkMinutes = "1";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "virtual time after which a run has failed (default: 3600)")
    int timeoutSeconds = 3600;

    @Option(names = "--jobs", paramLabel = "N", description = "runs at once (default: one for each core)")
    int jobs = Runtime.getRuntime().availableProcessors();

    @Option(names = "--seed", paramLabel = "LONG", description = "the first seed (default: random)")
    long seed = new SplittableRandom().nextLong(1, Integer.MAX_VALUE);

    @Parameters(paramLabel = "COMMAND", description = "the program and its arguments")
    List<String> command = new ArrayList<>();

    @Override
    public CommandLine parser() {
        return new CommandLine(this).setExpandAtFiles(false).setStopAtPositional(true);
    }

    @Override
    public void validate(ParseResult parsed) {
        if (command.isEmpty() || command.getFirst().startsWith("-"))
            throw new UsageError("give a command after --; see " + CommandText.command("help simulate"));
        if (timeoutSeconds < 1 || jobs < 1 || (runs != null && runs < 1))
            throw new UsageError("--runs, --timeout and --jobs must be at least 1");
    }

    @Override
    public int execute(ParseResult parsed, PrintStream out, PrintStream err) {
        List<String> words = parsed.originalArgs();
        Secrets.keepArguments(words);
        String again = FailureText.again(
                CommandText.command("simulate"),
                parsed.hasMatchedOption("--seed") ? 0 : seed,
                words.subList(1, words.size()));
        List<String> flags = new ArrayList<>(List.of("--seed=" + seed, "--shrink-minutes=" + shrinkMinutes));
        if (runs != null) flags.add("--runs=" + runs);
        if (minutes != null) flags.add("--minutes=" + minutes);
        var settings = new CommandHunt.Settings(
                command, Path.of("").toAbsolutePath(), Duration.ofSeconds(timeoutSeconds), jobs);
        return CommandHost.ofSimulation(out, new Reports())
                .run(Repository.find().runs(), flags, again, c -> CommandHunt.search(c, settings));
    }
}
